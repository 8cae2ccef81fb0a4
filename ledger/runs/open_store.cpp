#include "ledger/runs/open_store.h"

#include <cerrno>
#include <utility>

#include "ledger/runs/run_storage.h"
#include "ledger/runs/run_writer.h"
#include "ledger/storage/leveldb_storage.h"

namespace circula::ledger {
namespace {

bool is_of_leveldb(std::string_view name) {
  return name == "CURRENT" || name.starts_with("MANIFEST-") || name.ends_with(".log") ||
         name.ends_with(".ldb") || name.ends_with(".dbtmp");
}

struct Files {
  bool has_runs = false;
  std::vector<std::string> of_leveldb;
};

Result<Files> files_of(const StoreOptions& options) {
  std::vector<std::string> names;
  if (options.disk->list(options.directory, names) != 0 && errno != ENOENT)
    return disk_error("cannot list directory {}", options.directory);
  Files files;
  for (const std::string& name : names) {
    if (runs::writes_of(name)) files.has_runs = true;
    if (is_of_leveldb(name)) files.of_leveldb.push_back(options.directory + "/" + name);
  }
  return files;
}

Result<bool> is_to_be_moved(const StoreOptions& options) {
  if (!options.wants_runs) return false;
  const auto files = files_of(options);
  if (!files) return files.error();
  if (files->has_runs || files->of_leveldb.empty()) return false;
  const auto bytes = directory_bytes(*options.disk, options.directory);
  if (!bytes) return bytes.error();
  std::uint64_t free = 0;
  if (options.disk->free_space(options.directory, free) != 0)
    return disk_error("cannot determine the free space of {}", options.directory);
  return free >= 2 * *bytes;
}

template <class Kind>
Result<std::unique_ptr<DiskStorage>> open_as(StoreOptions options) {
  auto opened = Kind::open(std::move(options));
  if (!opened) return opened.error();
  return std::unique_ptr<DiskStorage>(std::move(*opened));
}

}  // namespace

Result<std::unique_ptr<DiskStorage>> open_store(StoreOptions options) {
  const auto files = files_of(options);
  if (!files) return files.error();
  const bool is_runs = files->has_runs || (options.wants_runs && files->of_leveldb.empty());
  if (!is_runs) return open_as<LevelDbStorage>(std::move(options));
  DiskCalls& disk = *options.disk;
  auto opened = open_as<RunStorage>(std::move(options));
  if (!opened) return opened;
  // A file that cannot be removed is only in the way.
  for (const std::string& path : files->of_leveldb) (void)disk.unlink(path);
  return opened;
}

Result<bool> move_to_a_run(const Reader& rows, const StoreOptions& options, const MoveProgress& progress) {
  if (auto wanted = is_to_be_moved(options); !wanted || !*wanted) return wanted;
  std::atomic<std::uint64_t> written{0};
  const auto writer = runs::RunWriter::create(*options.disk, options.directory, {1, 1}, written);
  if (!writer) return writer.error();
  Result<void> outcome;
  std::uint64_t told = 0;
  const auto scanned = rows.scan(KeyRange::all(), Direction::kForward, [&](ByteView key, ByteView value) {
    outcome = (*writer)->add({key, value});
    if (!outcome || !progress || written == told) return outcome.has_value();
    told = written;
    if (!progress(told))
      outcome = error(Code::E_UNAVAILABLE,
                      UserMessage("interrupted while migrating the rows of {}", options.directory));
    return outcome.has_value();
  });
  if (!scanned) return scanned.error();
  if (outcome) outcome = (*writer)->finish();
  if (!outcome) return outcome.error();
  return true;
}

}  // namespace circula::ledger
