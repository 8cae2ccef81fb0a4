#include "ledger/state/entry_row.h"

#include <boost/endian/conversion.hpp>

#include "crypto/encoding.h"

namespace circula::ledger {

std::string encode_entry_values(const proto::IndexedEntry& entry, const StateChanges& changes) {
  Bytes values;
  for (const proto::IndexedEffect& effect : entry.effects()) {
    const std::string& value = changes.subjects.at(effect.subject()).fields;
    const bool is_shared = effect.effect().ends_with(value);
    crypto::put_u8(values, is_shared ? 1 : 0);
    crypto::put_u32be(values, static_cast<std::uint32_t>(value.size()));
    if (!is_shared) crypto::put_bytes(values, value);
  }
  return std::string(crypto::as_text(values));
}

std::string encode_entry_row(const proto::IndexedEntry& entry, std::string values) {
  const auto size = static_cast<std::uint32_t>(entry.ByteSizeLong());
  auto* const row = reinterpret_cast<std::uint8_t*>(values.insert(0, sizeof size + size, '\0').data());
  boost::endian::store_big_u32(row, size);
  entry.SerializeWithCachedSizesToArray(row + sizeof size);
  return values;
}

bool decode_entry_row(ByteView row, proto::IndexedEntry& entry) {
  crypto::Reader in(row);
  const ByteView bytes = in.bytes(in.u32be());
  return in.ok() && entry.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

std::optional<std::vector<std::string>> decode_entry_values(ByteView row, const proto::IndexedEntry& entry) {
  std::vector<std::string> values;
  crypto::Reader in(row);
  (void)in.bytes(in.u32be());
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
