#include "ledger/storage/rocksdb_options.h"

#include <rocksdb/cache.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/table.h>

#include <climits>

namespace circula::ledger {
namespace {

struct TableTuning {
  std::size_t block_bytes;  // before compression; a look-up decompresses one block
  rocksdb::CompressionType compression;
  std::size_t cache_bytes;
  // Its filters and indexes are read in parts, so that memory does not grow with the store. Look-ups take longer.
  bool is_partitioned;
};

// Execution waits for look-ups in state/, which zstd would slow. The other stores use zstd, because LZ4
// cannot shrink the hexadecimal ids in subject keys. Entries are mostly read in order.
TableTuning table_tuning_of(Instance instance) {
  if (instance == Instance::kIndex) return {16 << 10, rocksdb::kZSTD, 16 << 20, true};
  if (instance == Instance::kViews) return {8 << 10, rocksdb::kZSTD, 16 << 20, true};
  return {4 << 10, instance == Instance::kScratch ? rocksdb::kNoCompression : rocksdb::kLZ4Compression,
          16 << 20, false};
}

struct NoLog final : rocksdb::Logger {
  NoLog() : Logger(rocksdb::InfoLogLevel::HEADER_LEVEL) {}
  using Logger::Logv;
  void Logv(const char* /*format*/, va_list /*arguments*/) override {}
};

rocksdb::BlockBasedTableOptions table_options(const TableTuning& tuning) {
  constexpr int kFilterBitsPerKey = 10;  // 1 % false positives
  rocksdb::BlockBasedTableOptions table;
  table.format_version = 5;  // the newest of Debian 12, so that a directory can move there from Debian 13
  table.checksum = rocksdb::kXXH3;
  table.block_size = tuning.block_bytes;
  table.block_cache = rocksdb::NewLRUCache(tuning.cache_bytes, /*num_shard_bits=*/2);
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(kFilterBitsPerKey));
  if (tuning.is_partitioned) table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = table.cache_index_and_filter_blocks = tuning.is_partitioned;
  table.enable_index_compression = false;
  return table;
}

}  // namespace

rocksdb::Options rocksdb_options(Instance instance) {
  const TableTuning tuning = table_tuning_of(instance);
  rocksdb::Options options;
  options.create_if_missing = true;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table_options(tuning)));
  options.compression = tuning.compression;
  options.compression_opts.level = 1;

  // Only tables of like size are merged, and never because of their age. A row is thus rewritten once for
  // each fourfold growth of the store.
  options.compaction_style = rocksdb::kCompactionStyleUniversal;
  options.num_levels = 1;
  options.compaction_options_universal.min_merge_width = 4;
  options.compaction_options_universal.size_ratio = 20;
  options.compaction_options_universal.max_size_amplification_percent = UINT_MAX;
  options.ttl = options.periodic_compaction_seconds = 0;
  options.level0_file_num_compaction_trigger = 12;
  options.level0_slowdown_writes_trigger = options.level0_stop_writes_trigger = kTablesMax;
  options.max_background_compactions = kMergesAtOnce;
  options.soft_pending_compaction_bytes_limit = 0;  // then each of them may always run
  options.compaction_readahead_size = 256 << 10;
  options.avoid_unnecessary_blocking_io = true;  // a reader never deletes a table

  options.max_file_opening_threads = 1;
  options.max_manifest_file_size = 4 << 20;
  options.fail_if_options_file_error = false;
  options.info_log = std::make_shared<NoLog>();
  options.stats_dump_period_sec = options.stats_persist_period_sec = 0;
  options.db_host_id.clear();
  return options;
}

}  // namespace circula::ledger
