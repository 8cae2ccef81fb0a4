// Leaves are stored in buckets, so that a change rewrites one row. A memory-mapped tree would dirty several
// pages, and rebuilding the leaves from the subjects would seek in every table.
#include "ledger/state/spilled_parts.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::ledger {
namespace {

using crypto::StateRow;

constexpr unsigned kBucketBits = 6;
constexpr std::size_t kBucketsPerPart = std::size_t{1} << kBucketBits;
constexpr unsigned kBucketDepth = crypto::StatePart::kDepth + kBucketBits;

std::uint32_t bucket_of(const crypto::Digest& key_hash) {
  return crypto::Reader(key_hash.view()).u32be() >> (32 - kBucketDepth);
}

std::size_t node_of_bucket(std::uint32_t number) { return kBucketsPerPart + number % kBucketsPerPart; }

void rehash_node(std::vector<crypto::StateNode>& nodes, std::size_t at) {
  nodes[at] = crypto::state_node_over(nodes[2 * at], nodes[2 * at + 1]);
}

Bytes bucket_row_key(std::uint32_t number) {
  Bytes key;
  crypto::put_u32be(key, number);
  return key;
}

Bytes encode_bucket(std::span<const StateRow> rows) {
  Bytes bytes;
  bytes.reserve(rows.size_bytes());
  for (const StateRow& row : rows) {
    crypto::put_bytes(bytes, row.key_hash.view());
    crypto::put_bytes(bytes, row.value_hash.view());
  }
  return bytes;
}

std::vector<StateRow> decode_bucket(ByteView bytes) {
  crypto::Reader in(bytes);
  std::vector<StateRow> rows(bytes.size() / sizeof(StateRow));
  for (StateRow& row : rows) row = {in.fixed<crypto::Digest>(), in.fixed<crypto::Digest>()};
  return rows;
}

}  // namespace

Result<void> SpilledParts::add(std::size_t part, std::span<const StateRow> rows) {
  assert(!has(part));
  std::vector<crypto::StateNode> nodes(2 * kBucketsPerPart, crypto::empty_state_node());
  for (auto row = rows.begin(); row != rows.end();) {
    const std::uint32_t number = bucket_of(row->key_hash);
    const auto end = std::find_if(
        row, rows.end(), [number](const StateRow& next) { return bucket_of(next.key_hash) != number; });
    nodes[node_of_bucket(number)] = crypto::state_node({row, end}, kBucketDepth);
    buffer(number, {{row, end}, true});
    row = end;
  }
  for (std::size_t at = kBucketsPerPart - 1; at != 0; --at) rehash_node(nodes, at);
  parts_[part] = {static_cast<std::uint32_t>(rows.size()), std::move(nodes)};
  return flush_if_full();
}

Result<bool> SpilledParts::contains(const crypto::Digest& key_hash) {
  CIRCULA_TRY(const Bucket* bucket, load(bucket_of(key_hash)));
  return std::ranges::binary_search(bucket->rows, key_hash, {}, &StateRow::key_hash);
}

Result<crypto::StatePartHead> SpilledParts::put(const StateRow& row) {
  const std::uint32_t number = bucket_of(row.key_hash);
  Part& part = parts_[number / kBucketsPerPart];
  CIRCULA_TRY(Bucket* const bucket, load(number));
  const auto place = std::ranges::lower_bound(bucket->rows, row.key_hash, {}, &StateRow::key_hash);
  if (place != bucket->rows.end() && place->key_hash == row.key_hash) {
    *place = row;
  } else {
    bucket->rows.insert(place, row);
    buffered_bytes_ += sizeof(row);
    ++part.rows;
  }
  bucket->is_dirty = true;
  part.nodes[node_of_bucket(number)] = crypto::state_node(bucket->rows, kBucketDepth);
  for (std::size_t at = node_of_bucket(number) / 2; at != 0; at /= 2) rehash_node(part.nodes, at);
  return crypto::StatePartHead{part.rows, part.nodes[1].hash};
}

Result<SpilledParts::Bucket*> SpilledParts::load(std::uint32_t number) {
  CIRCULA_TRY(flush_if_full());
  if (const auto found = buffered_.find(number); found != buffered_.end()) return &found->second;
  if (parts_[number / kBucketsPerPart].nodes[node_of_bucket(number)] == crypto::empty_state_node())
    return &buffer(number, {});
  CIRCULA_TRY(const auto stored, store_.get(bucket_row_key(number)));
  assert(stored);
  return &buffer(number, {decode_bucket(*stored)});
}

SpilledParts::Bucket& SpilledParts::buffer(std::uint32_t number, Bucket bucket) {
  buffered_bytes_ += sizeof(bucket) + bucket.rows.size() * sizeof(StateRow);
  return buffered_[number] = std::move(bucket);
}

Result<void> SpilledParts::flush_if_full() {
  if (buffered_bytes_ <= buffer_bytes_) return {};
  WriteBatch batch;
  for (const auto& [number, bucket] : buffered_) {
    if (bucket.is_dirty) batch.put(bucket_row_key(number), encode_bucket(bucket.rows));
  }
  buffered_.clear();
  buffered_bytes_ = 0;
  return store_.write(batch);
}

}  // namespace circula::ledger
