#include "services/folders/list_file.h"

#include <fmt/core.h>
#include <array>
#include <numeric>

#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli::folders {
namespace {

constexpr std::size_t kLineBytesMax = kPathBytesMax + 128;

std::optional<Entry> entry_in(std::string_view line) {
  std::string_view fields[3];
  for (std::string_view& field : fields) {
    field = line.substr(0, line.find(' '));
    line.remove_prefix(std::min(field.size() + 1, line.size()));
  }
  const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(fields[0]);
  const auto size_bytes = crypto::u64_from_decimal(fields[1]),
             modified_s = crypto::u64_from_decimal(fields[2]);
  if (!sha256 || !size_bytes || !modified_s) return std::nullopt;
  return Entry{std::string(line), *sha256, *size_bytes, static_cast<ledger::Seconds>(*modified_s)};
}

}  // namespace

std::string format_list(const FileList& files) {
  constexpr std::size_t kUsualNumbersBytes = 24;
  std::string text;
  text.reserve(sums_bytes(files) + files.size() * kUsualNumbersBytes);
  for (const Entry& file : files)
    text += fmt::format("{} {} {} {}\n", crypto::to_hex(file.sha256.view()), file.size_bytes, file.modified_s,
                        file.path);
  return text;
}

FileList parse_list(std::string_view text) {
  FileList files;
  for (std::size_t end = 0; (end = text.find('\n')) != std::string_view::npos; text.remove_prefix(end + 1)) {
    auto entry = entry_in(text.substr(0, end));
    if (!entry) break;
    files.push_back(*std::move(entry));
  }
  return files;
}

Result<ListFile::Line> ListFile::line_from(std::uint64_t offset) const {
  std::array<char, 2 * kLineBytesMax> buffer{};
  const std::uint64_t from = offset == 0 ? 0 : offset - 1;
  const auto read =
      ledger::pread_all(ledger::system_disk(), file_.number(), buffer.data(), buffer.size(), from);
  const std::string_view text(buffer.data(), static_cast<std::size_t>(std::max<std::int64_t>(read, 0)));
  const std::size_t begin = offset == 0 ? 0 : text.find('\n') + 1, end = text.find('\n', begin);
  if (from + begin == size_bytes_) return Line{};
  auto entry = end == std::string_view::npos ? std::nullopt : entry_in(text.substr(begin, end - begin));
  if (!entry) return error(Code::E_FILE, "a revision's list cannot be read; check the disk");
  return Line{std::move(entry), from + end + 1};
}

Result<ListFile::Line> ListFile::first_not_before(const std::string& path) const {
  std::uint64_t low = 0;
  for (std::uint64_t high = size_bytes_; low < high;) {
    const std::uint64_t middle = std::midpoint(low, high);
    CIRCULA_TRY(const Line line, line_from(middle));
    if (line.entry && line.entry->path < path)
      low = line.end;
    else
      high = middle;
  }
  return line_from(low);
}

Result<std::optional<Entry>> ListFile::find(const std::string& path) const {
  CIRCULA_TRY(Line line, first_not_before(path));
  return line.entry && line.entry->path == path ? std::move(line.entry) : std::nullopt;
}

Result<std::vector<std::string>> ListFile::names_in(const std::string& directory) const {
  std::vector<std::string> names;
  CIRCULA_TRY(Line line, first_not_before(directory));
  while (line.entry && line.entry->path.starts_with(directory)) {
    const std::string path = line.entry->path;
    const std::size_t slash = path.find('/', directory.size());
    const bool is_file = slash == std::string::npos;
    names.push_back(path.substr(directory.size(), is_file ? slash : slash + 1 - directory.size()));
    // The character 0 follows the slash.
    CIRCULA_TRY(line, is_file ? line_from(line.end) : first_not_before(path.substr(0, slash) + '0'));
  }
  return names;
}

}  // namespace circula::cli::folders
