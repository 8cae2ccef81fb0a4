#include "services/folders/file_list.h"

#include <re2/re2.h>
#include <algorithm>

#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/runtime/unicode_form.h"
#include "services/common/file_store.h"

namespace circula::cli::folders {
namespace {

constexpr std::size_t kHexDigits = 64;

// Removes the first part from `rest`.
std::string_view take_until(std::string_view& rest, char separator) {
  const std::string_view part = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return part;
}

// Returns the path as a file system that ignores case compares it. Each name ends with a zero byte, so that the files of a
// directory sort together.
Result<std::string> folded_path(const std::string& path) {
  static const RE2 forbidden_by_windows(R"((?i)[:*?"<>|]|[. ]$|^(con|prn|aux|nul|com[0-9]|lpt[0-9])(\.|$))");
  if (path.empty() || path.size() > kPathBytesMax || path.ends_with('/'))
    return error(Code::E_FORMAT, UserMessage("the path {} must name a file in at most {} bytes; shorten it",
                                             quoted_text(path), kPathBytesMax));
  std::string folded;
  for (std::string_view rest = path; !rest.empty();) {
    const std::string name(take_until(rest, '/'));
    if (const auto checked = service::check_file_name(name); !checked)
      return error(Code::E_FORMAT, UserMessage("{}: {}", quoted_text(path), checked.error().detail));
    if (RE2::PartialMatch(name, forbidden_by_windows))
      return error(
          Code::E_FORMAT,
          UserMessage("Windows cannot store {}; rename it without : * ? \" < > |, a final dot or space, "
                      "or a device's name such as NUL",
                      quoted_text(path)));
    folded += node::normalised(name, node::UnicodeForm::kNfkdCaseFolded) + '\0';
  }
  return folded;
}

struct FoldedPath {
  std::string folded;
  std::string_view path;
  friend auto operator<=>(const FoldedPath&, const FoldedPath&) = default;
};

// Whether one name has two spellings, or is both a file and a directory.
bool collide(const FoldedPath& one, const FoldedPath& other) {
  std::string_view folded = one.folded, other_folded = other.folded, path = one.path, other_path = other.path;
  while (!folded.empty() && !other_folded.empty()) {
    if (take_until(folded, '\0') != take_until(other_folded, '\0')) return false;
    if (take_until(path, '/') != take_until(other_path, '/')) return true;
  }
  return true;
}

}  // namespace

Result<void> check_paths(const FileList& files) {
  if (files.empty() || files.size() > kFilesMax)
    return error(
        Code::E_LIMIT,
        UserMessage("a folder must have 1 to {} files; combine small files, or publish several products",
                    kFilesMax));
  std::vector<FoldedPath> paths;
  for (const Entry& file : files) {
    CIRCULA_TRY(auto folded, folded_path(file.path));
    paths.push_back({std::move(folded), file.path});
  }
  std::ranges::sort(paths);
  const auto clash = std::ranges::adjacent_find(paths, collide);
  if (clash == paths.end()) return {};
  return error(Code::E_FORMAT, UserMessage("{} and {} would collide on Windows or macOS; rename one of them",
                                           quoted_text(clash[0].path), quoted_text(clash[1].path)));
}

std::string format_sums(const FileList& files) {
  std::string text;
  for (const Entry& file : files) text += crypto::to_hex(file.sha256.view()) + "  " + file.path + "\n";
  return text;
}

Result<FileList> parse_sums(std::string_view text) {
  FileList files;
  for (std::string_view rest = text; !rest.empty() && files.size() <= kFilesMax;) {
    const std::string_view line = take_until(rest, '\n');
    const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(line.substr(0, kHexDigits));
    if (!sha256 || line.substr(kHexDigits, 2) != "  " || !text.ends_with('\n') ||
        (!files.empty() && line.substr(kHexDigits + 2) <= files.back().path))
      return error(Code::E_FORMAT, UserMessage("line {} of the list of files is malformed or out of order",
                                               files.size() + 1));
    files.push_back({std::string(line.substr(kHexDigits + 2)), *sha256});
  }
  CIRCULA_TRY(check_paths(files));
  return files;
}

const Entry* find_entry(const FileList& files, std::string_view path) {
  const auto found = std::ranges::lower_bound(files, path, std::less(), &Entry::path);
  return found != files.end() && found->path == path ? &*found : nullptr;
}

std::uint64_t total_bytes(const FileList& files) {
  std::uint64_t total = 0;
  for (const Entry& file : files) total += file.size_bytes;
  return total;
}

}  // namespace circula::cli::folders
