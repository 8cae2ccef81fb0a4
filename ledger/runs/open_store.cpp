#include "ledger/runs/open_store.h"

#include <algorithm>
#include <utility>

#include "crypto/try.h"
#include "ledger/runs/run_format.h"
#include "ledger/runs/run_storage.h"
#include "ledger/storage/leveldb_storage.h"

namespace circula::ledger {
namespace {

template <class Kind>
Result<std::unique_ptr<DiskStorage>> open_as(StoreOptions options, auto... more) {
  CIRCULA_TRY(auto opened, Kind::open(std::move(options), more...));
  return std::unique_ptr<DiskStorage>(std::move(opened));
}

}  // namespace

Result<std::unique_ptr<DiskStorage>> open_store(StoreOptions options) {
  const bool is_derived = options.instance != Instance::kChain && options.instance != Instance::kMeta;
  return is_derived ? open_as<RunStorage>(std::move(options)) : open_as<LevelDbStorage>(std::move(options));
}

bool has_other_format(DiskCalls& disk, const std::string& directory) {
  const auto found = read_version(disk, directory);
  return found && found->format != RunStorage::kFormat;
}

Result<std::unique_ptr<DiskStorage>> open_store_of_format_1(StoreOptions options) {
  std::vector<std::string> names;
  if (options.disk->list(options.directory, names) != 0)
    return disk_error("cannot list directory {}", options.directory);
  const bool is_runs =
      std::ranges::any_of(names, [](const std::string& name) { return runs::writes_of(name).has_value(); });
  return is_runs || !std::ranges::contains(names, "CURRENT") ? open_as<RunStorage>(std::move(options), 1U)
                                                             : open_as<LevelDbStorage>(std::move(options));
}

}  // namespace circula::ledger
