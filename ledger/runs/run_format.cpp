#include "ledger/runs/run_format.h"

#include <leveldb/filter_policy.h>
#include <leveldb/slice.h>
#include <xxhash.h>

#include <algorithm>
#include <charconv>

namespace circula::ledger::runs {
namespace {

constexpr std::size_t kDigits = 10;    // at least, so that a listing shows the files by age
constexpr int kFilterBitsPerKey = 10;  // 1 % false positives

std::string padded(std::uint64_t number) {
  const std::string digits = std::to_string(number);
  return std::string(kDigits - std::min(kDigits, digits.size()), '0') + digits;
}

// Never freed: a thread may still merge while the process ends.
const leveldb::FilterPolicy& bloom() {
  static const leveldb::FilterPolicy* const policy = leveldb::NewBloomFilterPolicy(kFilterBitsPerKey);
  return *policy;
}

leveldb::Slice slice_of(ByteView bytes) { return {crypto::as_text(bytes).data(), bytes.size()}; }

}  // namespace

std::string file_name(Writes writes) { return padded(writes.first) + "-" + padded(writes.last) + ".run"; }

std::optional<Writes> writes_of(std::string_view name) {
  Writes writes;
  const char* end = name.data() + name.size();
  const char* dash = std::from_chars(name.data(), end, writes.first).ptr;
  if (dash == end) return std::nullopt;
  std::from_chars(dash + 1, end, writes.last);
  if (writes.first == 0 || writes.first > writes.last || name != file_name(writes)) return std::nullopt;
  return writes;
}

void Place::put(Bytes& out) const {
  crypto::put_u64be(out, offset);
  crypto::put_u32be(out, bytes);
  crypto::put_u64be(out, checksum);
}

Place Place::read(crypto::Reader& in) { return {in.u64be(), in.u32be(), in.u64be()}; }

std::uint64_t checksum_of(ByteView page) { return XXH3_64bits(page.data(), page.size()); }

std::string filter_of(const WriteBatch& keys) {
  std::vector<leveldb::Slice> slices;
  slices.reserve(keys.size());
  for (std::size_t at = 0; at < keys.size(); ++at) slices.push_back(slice_of(keys[at].key));
  std::string filter;
  bloom().CreateFilter(slices.data(), static_cast<int>(slices.size()), &filter);
  return filter;
}

bool may_hold(ByteView filter, ByteView key) { return bloom().KeyMayMatch(slice_of(key), slice_of(filter)); }

}  // namespace circula::ledger::runs
