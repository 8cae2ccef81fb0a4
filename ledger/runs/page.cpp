#include "ledger/runs/page.h"

#include <boost/endian/conversion.hpp>

namespace circula::ledger::runs {
namespace {

constexpr std::size_t kMarkBytes = 6;
constexpr std::size_t kCountBytes = 4;
constexpr std::uint32_t kRemovedBit = 1U << 31;

}  // namespace

void PageBuilder::add(const Change& row) {
  crypto::put_bytes(rows_, row.key);
  if (row.value) crypto::put_bytes(rows_, *row.value);
  crypto::put_u32be(marks_, static_cast<std::uint32_t>(rows_.size()) | (row.value ? 0 : kRemovedBit));
  crypto::put_u16be(marks_, static_cast<std::uint16_t>(row.key.size()));
}

ByteView PageBuilder::finish() {
  crypto::put_bytes(rows_, marks_);
  crypto::put_u32be(rows_, static_cast<std::uint32_t>(marks_.size() / kMarkBytes));
  return rows_;
}

void PageBuilder::clear() {
  rows_.clear();
  marks_.clear();
}

std::optional<Page> Page::parse(Bytes bytes) {
  if (bytes.size() < kCountBytes) return std::nullopt;
  const std::size_t size = boost::endian::load_big_u32(&bytes[bytes.size() - kCountBytes]);
  if (size > (bytes.size() - kCountBytes) / kMarkBytes) return std::nullopt;
  Page page(std::move(bytes), size);
  std::size_t begin = 0;
  for (std::size_t row = 0; row < size; ++row) {
    const Mark mark = page.mark(row);
    if (mark.end < begin + mark.key_bytes) return std::nullopt;
    begin = mark.end;
  }
  if (begin != page.marks_begin()) return std::nullopt;
  return page;
}

std::size_t Page::marks_begin() const { return bytes_.size() - kCountBytes - size_ * kMarkBytes; }

Page::Mark Page::mark(std::size_t row) const {
  const std::uint8_t* at = &bytes_[marks_begin() + row * kMarkBytes];
  const std::uint32_t end = boost::endian::load_big_u32(at);
  return {end & ~kRemovedBit, boost::endian::load_big_u16(at + sizeof end), (end & kRemovedBit) != 0};
}

Change Page::operator[](std::size_t row) const {
  const std::size_t begin = row == 0 ? 0 : mark(row - 1).end;
  const Mark own = mark(row);
  const ByteView whole = ByteView(bytes_).subspan(begin, own.end - begin);
  return {whole.first(own.key_bytes),
          own.is_removed ? std::nullopt : std::optional(whole.subspan(own.key_bytes))};
}

std::size_t Page::lower_bound(ByteView key) const {
  std::size_t low = 0;
  std::size_t high = size_;
  while (low < high) {
    const std::size_t middle = low + (high - low) / 2;
    if (compare((*this)[middle].key, key) < 0) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

}  // namespace circula::ledger::runs
