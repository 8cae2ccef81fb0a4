#include "ledger/storage/open_store.h"

#include <utility>

#include "crypto/try.h"
#include "ledger/storage/leveldb_storage.h"
#include "ledger/storage/rocksdb_storage.h"

namespace circula::ledger {

Result<std::unique_ptr<DiskStorage>> open_store(StoreOptions options) {
  if (options.instance != Instance::kChain && options.instance != Instance::kMeta)
    return open_rocksdb(std::move(options));
  CIRCULA_TRY(auto opened, LevelDbStorage::open(std::move(options)));
  return std::unique_ptr<DiskStorage>(std::move(opened));
}

bool has_other_format(DiskCalls& disk, const std::string& directory) {
  const auto found = read_version(disk, directory);
  return found && found->format != kDerivedFormat;
}

}  // namespace circula::ledger
