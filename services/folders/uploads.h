// A hosted seller's uploads, in its store's directory `uploads`: SHA256.part until the last byte has arrived, and then
// SHA256 until a revision uses the file.
//
// Invariants: 1. an acknowledged part is on disk; 2. a file without the suffix matches its name.
// Thread rule: one thread at a time.
#pragma once

#include <filesystem>
#include "crypto/hash.h"
#include "services/folders/folder_store.h"

namespace circula::cli::folders {

inline constexpr std::size_t kPartBytesMax = std::size_t{8} << 20;

struct Quota {
  std::uint64_t total_bytes = 0, file_bytes = 0;
};

struct Usage {
  std::uint64_t total_bytes = 0, unused_bytes = 0;  // the latter are the uploads among the former
};

class Uploads {
 public:
  Uploads(FolderStore& store, Quota quota) : store_(store), quota_(quota) {}

  // A running total, which is counted again when the stored files have changed.
  [[nodiscard]] Result<Usage> usage();
  // The offset at which each file that is still missing resumes. Other uploads make room, oldest first. E_LIMIT if the
  // files would still not fit.
  [[nodiscard]] Result<std::map<crypto::Digest, std::uint64_t>> plan(const std::vector<StoredFile>& files);
  // Returns the new offset. E_CONFLICT, E_DIGEST, E_LIMIT.
  [[nodiscard]] Result<std::uint64_t> append(const StoredFile& file, std::uint64_t offset,
                                             crypto::ByteView part);
  // The caller has checked the statement's author and time. E_NOT_FOUND if a file is missing; E_CONFLICT, E_PROOF.
  [[nodiscard]] Result<void> publish(const std::string& signed_statement, std::string_view sums);
  // Deletes abandoned uploads.
  [[nodiscard]] Result<void> sweep(Seconds wall_s);
  [[nodiscard]] Result<void> delete_all() { return sweep(ledger::kTimeMax); }

 private:
  struct Progress {
    std::uint64_t offset = 0;
    crypto::Sha256 hash;
  };

  [[nodiscard]] std::string path_of(const crypto::Digest& sha256) const;
  [[nodiscard]] std::optional<std::uint64_t> complete_size(const crypto::Digest& sha256);
  [[nodiscard]] std::uint64_t resume_offset(const StoredFile& file) const;
  [[nodiscard]] Result<void> check_room(std::uint64_t more_bytes);
  [[nodiscard]] Result<void> make_room(std::uint64_t more_bytes, const std::vector<StoredFile>& wanted);
  [[nodiscard]] Result<void> check_size(const StoredFile& file) const;
  [[nodiscard]] Result<Progress> take_progress(const crypto::Digest& sha256, std::uint64_t offset);

  FolderStore& store_;
  const Quota quota_;
  const std::string directory_ = store_.directory() + "/uploads";
  std::optional<Usage> usage_;                     // at least the true figures
  std::filesystem::file_time_type counted_files_;  // the modification time of their directory
  std::map<crypto::Digest, Progress> progress_;    // saves reading a file again for its last part
};

}  // namespace circula::cli::folders
