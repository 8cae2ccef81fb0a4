// The contents of one seller's files, by digest:
//   SHA256          the file, read-only
//   SHA256.remote   its size, after it has moved to the bucket
//   SHA256.stale    the size of objects that the bucket may have, but that nothing reads
//   SHA256.lost     empty; the bucket lacks the objects of SHA256.remote, or has changed them
//
// Invariants: 1. a file is durable before it gets its name; 2. it leaves the directory only after it was read
// back from the bucket; 3. every object in the bucket has a marker here, so that pruning erases it even after a crash.
// Thread rule: any thread and process. Callers of adopt() and keep_only() hold lock(), and one thread calls offload()
// and survey_losses().
#pragma once

#include <set>

#include "services/common/file_store.h"
#include "services/folders/bucket.h"

namespace circula::cli::folders {

using service::StoredFile;

inline constexpr std::string_view kRemoteSuffix = ".remote", kStaleSuffix = ".stale", kLostSuffix = ".lost";

// An open file.
class Content {
 public:
  explicit Content(ledger::Descriptor descriptor) : descriptor_(std::move(descriptor)) {}
  // A read that finds an object missing creates `lost_marker`.
  Content(Bucket& bucket, std::string name, std::string lost_marker)
      : bucket_(&bucket), name_(std::move(name)), lost_marker_(std::move(lost_marker)) {}

  [[nodiscard]] bool is_remote() const { return bucket_ != nullptr; }
  // Some of the bytes in [begin, end), from `begin` on. REQUIRES: begin < end.
  [[nodiscard]] Result<std::string> read(std::uint64_t begin, std::uint64_t end) const;
  // The same if they are in memory, and otherwise nothing.
  [[nodiscard]] std::string read_cached(std::uint64_t begin, std::uint64_t end) const;

 private:
  [[nodiscard]] std::string read_local(std::uint64_t begin, std::uint64_t end, int flags) const;

  std::optional<ledger::Descriptor> descriptor_;
  Bucket* bucket_ = nullptr;
  std::string name_, lost_marker_;
};

class Contents {
 public:
  // The bucket's objects start with `prefix`.
  Contents(std::string directory, Bucket& bucket, std::string prefix)
      : directory_(std::move(directory)), bucket_(bucket), prefix_(std::move(prefix)) {}

  // Excludes other writers of the seller's store until it is closed.
  [[nodiscard]] Result<ledger::Descriptor> lock() const;
  // Nothing if the file is missing or damaged.
  [[nodiscard]] std::optional<std::uint64_t> size_of(const crypto::Digest& sha256);
  // E_DIGEST if the file is missing or damaged.
  [[nodiscard]] Result<Content> open(const StoredFile& file);
  // Also if the bucket is known to have lost it. open() still tries, in case the objects are back.
  [[nodiscard]] Result<Content> open_intact(const StoredFile& file);
  // For a reader that found another digest, so that the next publication replaces the file.
  void mark_damaged(const crypto::Digest& sha256) const;

  // Moves these files in from `staging`, where each has its digest as its name.
  [[nodiscard]] Result<void> adopt(const std::string& staging, const std::set<crypto::Digest>& files);
  // Returns the size of the other files, which it deletes.
  [[nodiscard]] Result<std::uint64_t> keep_only(const std::set<crypto::Digest>& files);
  // Moves files to the bucket and deletes its stale objects, until none is left or `must_pause` returns true.
  [[nodiscard]] Result<void> offload(const std::function<bool()>& must_pause);
  // After one loss in the bucket, looks for others, and forgets those whose objects are back. Call it after offload().
  [[nodiscard]] Result<void> survey_losses(const std::function<bool()>& must_pause);

  // The size of the file at this path, or of the one for which it stands.
  [[nodiscard]] static std::optional<std::uint64_t> size_at(const std::string& path);

 private:
  [[nodiscard]] Result<void> move_to_bucket(const crypto::Digest& sha256);
  [[nodiscard]] std::string lost_marker(const crypto::Digest& sha256) const;
  [[nodiscard]] Result<void> read_back(const StoredFile& file);

  const std::string directory_;
  Bucket& bucket_;
  const std::string prefix_;
  service::FileStore files_{directory_};
  std::int64_t offloaded_s_ = 0;  // the directory's modification time when nothing was left to move
  struct Survey {
    std::string after = {};  // the last name of an unfinished pass
    std::uint64_t next_ms = 0;
    bool is_first_pass = true;
  };
  std::optional<Survey> survey_;  // while a file is lost
};

}  // namespace circula::cli::folders
