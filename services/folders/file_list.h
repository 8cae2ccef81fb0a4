// The files of one revision, and their list in the format of sha256sum (docs/reference/folders.md, "Revisions").
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "client/result.h"
#include "crypto/bytes.h"
#include "ledger/values/calendar.h"

namespace circula::cli::folders {

inline constexpr std::size_t kFilesMax = 200'000, kPathBytesMax = 1000;
inline constexpr std::size_t kSumsBytesMax = std::size_t{40} << 20;
inline constexpr std::string_view kSumsName = ".sha256sums", kStatementName = ".revision";

struct Entry {
  std::string path;
  crypto::Digest sha256{};
  std::uint64_t size_bytes = 0;    // not in the list
  ledger::Seconds modified_s = 0;  // known only to the store
};
using FileList = std::vector<Entry>;  // ascending by path

[[nodiscard]] Result<void> check_file_count(std::uint64_t files);  // E_LIMIT
// E_FORMAT or E_LIMIT unless Linux, macOS and Windows can all store these files inside one directory.
[[nodiscard]] Result<void> check_paths(const FileList& files);
// For a new revision. It also refuses the devices of Windows that release 0.5.0 has published.
[[nodiscard]] Result<void> check_new_paths(const FileList& files);

// Names that no revision can have: our own, and Git's directory, whose files would run on the buyer's machine.
[[nodiscard]] bool is_reserved(std::string_view name);
// Names that are not published: the reserved ones, the files of tools, and credentials.
[[nodiscard]] bool is_litter(std::string_view name);
// The paths that have a name with a leading dot.
[[nodiscard]] std::vector<std::string> hidden_paths(const FileList& files);

[[nodiscard]] std::string format_sums(const FileList& files);
// The SHA-256 and the size of that text, without building it.
[[nodiscard]] crypto::Digest sums_digest(const FileList& files);
[[nodiscard]] std::size_t sums_bytes(const FileList& files);
// Accepts only what format_sums() writes for files that pass check_paths().
[[nodiscard]] Result<FileList> parse_sums(std::string_view text);

// Null if there is none.
[[nodiscard]] const Entry* find_entry(const FileList& files, std::string_view path);
[[nodiscard]] std::uint64_t total_bytes(const FileList& files);

}  // namespace circula::cli::folders
