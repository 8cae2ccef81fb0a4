#include "ledger/state/entry_values.h"

#include <google/protobuf/io/coded_stream.h>

#include <array>

#include "crypto/encoding.h"

namespace circula::ledger {
namespace {

constexpr std::uint8_t kValuesTag =
    proto::IndexedEntry::kErrorDetailFieldNumber << 3 | 2;  // length-delimited

void append_values_field(std::string& row, ByteView content) {
  std::array<std::uint8_t, 6> head{kValuesTag};
  std::uint8_t* end = google::protobuf::io::CodedOutputStream::WriteVarint32ToArray(
      static_cast<std::uint32_t>(content.size()), &head[1]);
  row.append(crypto::as_text(ByteView(head.data(), end))).append(crypto::as_text(content));
}

}  // namespace

std::string encode_entry_values(const proto::IndexedEntry& entry, const StateChanges& changes) {
  if (entry.effects().empty()) return {};
  Bytes values;
  for (const proto::IndexedEffect& effect : entry.effects()) {
    const std::string& value = changes.subjects.at(effect.subject()).fields;
    const bool is_shared = effect.effect().ends_with(value);
    crypto::put_u8(values, is_shared ? 1 : 0);
    crypto::put_u32be(values, static_cast<std::uint32_t>(value.size()));
    if (!is_shared) crypto::put_bytes(values, value);
  }
  std::string row;
  append_values_field(row, values);
  append_values_field(row, {});
  return row;
}

std::optional<std::vector<std::string>> decode_entry_values(ByteView row, const proto::IndexedEntry& entry) {
  std::vector<std::string> values;
  google::protobuf::io::CodedInputStream field(row.data(), static_cast<int>(row.size()));
  if (field.ReadTag() != kValuesTag) return values;
  int length = 0;
  std::string content;
  if (!field.ReadVarintSizeAsInt(&length) || !field.ReadString(&content, length)) return std::nullopt;
  crypto::Reader in(crypto::as_bytes(content));
  for (const proto::IndexedEffect& effect : entry.effects()) {
    const ByteView bytes = crypto::as_bytes(effect.effect());
    const bool is_shared = in.u8() != 0;
    const std::size_t size = in.u32be();
    if (is_shared && size > bytes.size()) return std::nullopt;
    values.emplace_back(crypto::as_text(is_shared ? bytes.last(size) : in.bytes(size)));
  }
  if (!in.ok() || in.remaining() != 0) return std::nullopt;
  return values;
}

}  // namespace circula::ledger
