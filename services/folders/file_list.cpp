#include "services/folders/file_list.h"

#include <re2/re2.h>
#include <algorithm>

#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/text.h"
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

Error not_for_windows(const std::string& path) {
  return error(Code::E_FORMAT,
               UserMessage("Windows cannot store {}; rename it without : * ? \" < > |, a final dot or space, "
                           "or a device's name such as NUL",
                           quoted_text(path)));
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
    if (name.empty() || name.find('\\') != std::string::npos || is_reserved(name) ||
        !ledger::check_plain_text(name, service::kFileNameBytesMax, {}))
      return error(Code::E_FORMAT, UserMessage("{} has a reserved or invalid name; use 1 to {} bytes of "
                                               "UTF-8 without a backslash or a control character",
                                               quoted_text(path), service::kFileNameBytesMax));
    if (RE2::PartialMatch(name, forbidden_by_windows)) return not_for_windows(path);
    folded += node::normalised(name, node::UnicodeForm::kNfdCaseFolded) + '\0';
  }
  return folded;
}

std::string sums_line(const Entry& file) {
  return crypto::to_hex(file.sha256.view()) + "  " + file.path + "\n";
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

Result<void> check_file_count(std::uint64_t files) {
  if (files != 0 && files <= kFilesMax) return {};
  return error(
      Code::E_LIMIT,
      UserMessage("a folder must have 1 to {} files; combine small files, or publish several products",
                  kFilesMax));
}

Result<void> check_paths(const FileList& files) {
  CIRCULA_TRY(check_file_count(files.size()));
  if (sums_bytes(files) > kSumsBytesMax)
    return error(Code::E_LIMIT, UserMessage("the list of files would exceed {} MiB; shorten the paths",
                                            kSumsBytesMax >> 20));
  std::vector<FoldedPath> paths;
  paths.reserve(files.size());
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

Result<void> check_new_paths(const FileList& files) {
  static const RE2 device(R"((?i)(^|/)(conin\$|conout\$|(com|lpt)[¹²³])(\.|/|$))");
  for (const Entry& file : files) {
    if (RE2::PartialMatch(file.path, device)) return not_for_windows(file.path);
  }
  return check_paths(files);
}

bool is_reserved(std::string_view name) {
  static const RE2 reserved(R"((?i)\.(circula|sha256sums|revision|git))");
  return name.starts_with('.') && RE2::FullMatch(std::string(name), reserved);
}

// As isLitter() of the SDK.
bool is_litter(std::string_view name) {
  static const RE2 litter(
      R"((?i)\.(git.*|hg.*|svn|_.*|ds_store|spotlight-v100|fseventsd|trash.*|temporaryitems|nfs[0-9a-f]+|)"
      R"(~.*|#.*|.*\.sw[op]|idea|vscode|cache|venv|dvc|ipynb_checkpoints|)"
      R"(env(rc|\..*)?|ssh|gnupg|aws|azure|kube|docker|config|(net|npm|pypi)rc|pgpass|s3cfg|htpasswd|.*history))");
  return name.starts_with('.') && (is_reserved(name) || RE2::FullMatch(std::string(name), litter));
}

std::vector<std::string> hidden_paths(const FileList& files) {
  std::vector<std::string> hidden;
  for (const Entry& file : files) {
    if (file.path.starts_with('.') || file.path.find("/.") != std::string::npos) hidden.push_back(file.path);
  }
  return hidden;
}

std::string format_sums(const FileList& files) {
  std::string text;
  text.reserve(sums_bytes(files));
  for (const Entry& file : files) text += sums_line(file);
  return text;
}

crypto::Digest sums_digest(const FileList& files) {
  crypto::Sha256 hash;
  for (const Entry& file : files) hash.update(sums_line(file));
  return hash.finish();
}

std::size_t sums_bytes(const FileList& files) {
  std::size_t bytes = 0;
  for (const Entry& file : files) bytes += kHexDigits + file.path.size() + 3;
  return bytes;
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
