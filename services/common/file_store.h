// A directory of read-only files, each named by its SHA-256.
//
// Invariant: a file is durable and complete when it gets its name.
// Thread rule: any thread and process, but callers must let only one of them add or remove at a time.
#pragma once

#include <sys/stat.h>
#include <map>

#include "client/result.h"
#include "ledger/storage/durable_file.h"
#include "node/runtime/mutex.h"

namespace circula::cli::service {

inline constexpr std::size_t kFileNameBytesMax = 200;

// E_FORMAT unless a recipient can safely save a file under this name.
[[nodiscard]] Result<void> check_file_name(std::string_view name);
// A Content-Disposition with the exact name, and one in raw UTF-8 for curl, which ignores `filename*` (RFC 6266).
[[nodiscard]] std::string attachment_named(std::string_view name);
// E_FILE if the directory is another user's, whose service could not read what this process writes there.
[[nodiscard]] Result<void> check_own_store(const std::string& directory);

// Gives a file the mode and time of a stored one. Returns 0, or -1 with errno.
[[nodiscard]] int seal(int descriptor);
// Whether nothing has written to the file since.
[[nodiscard]] bool is_sealed(const struct stat& status);

struct StoredFile {
  crypto::Digest sha256{};
  std::uint64_t size_bytes = 0;
};

class FileStore {
 public:
  explicit FileStore(std::string directory) : directory_(std::move(directory)) {}

  [[nodiscard]] Result<StoredFile> add(crypto::ByteView content);
  [[nodiscard]] Result<StoredFile> copy_in(const std::string& path);
  // Hashes the file again if its size or modification time has changed. E_DIGEST if it is missing or differs.
  [[nodiscard]] Result<ledger::Descriptor> open(const StoredFile& file);
  // Including those of incomplete files.
  [[nodiscard]] Result<std::vector<std::string>> names() const;
  // Durably. The file need not exist.
  [[nodiscard]] Result<void> remove(const std::string& name);
  [[nodiscard]] std::string path_of(const crypto::Digest& sha256) const;

 private:
  struct Rehashed {
    std::pair<std::int64_t, std::int64_t> changed;  // the file's ctime
    bool is_intact = false;
  };
  // `next_part` returns an empty part at the end.
  [[nodiscard]] Result<StoredFile> add_parts(const std::function<Result<crypto::ByteView>()>& next_part);

  std::string directory_;
  node::Mutex mutex_;
  std::map<crypto::Digest, Rehashed> rehashed_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::service
