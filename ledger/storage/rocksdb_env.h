// RocksDB's environment. Its files go through LevelDB's (leveldb_env.h), and so are synced, latched and counted alike.
//
// Threads: all functions from any thread. Destroy the database first.
#pragma once

#include <rocksdb/env.h>

#include <memory>

#include "ledger/storage/leveldb_env.h"

namespace circula::ledger {

// The file that is about to be ingested.
inline constexpr const char* kNextTable = "/next.sst";

// The arguments must outlive it.
[[nodiscard]] std::unique_ptr<rocksdb::Env> rocksdb_env(LevelDbEnv& files, DiskCalls& disk);

}  // namespace circula::ledger
