#include "ledger/storage/directory.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <optional>
#include <string_view>

#include "crypto/try.h"

namespace circula::ledger {

namespace {

constexpr std::string_view kHeadline = "circula directory\n";
constexpr std::size_t kVersionFileBytesMax = 256;  // three short lines
constexpr std::uint32_t kFirstRules = 1;

std::string version_path(const std::string& directory) { return directory + "/VERSION"; }

std::string version_text(Versions versions) {
  return std::string(kHeadline) + "format " + std::to_string(versions.format) + "\nrules " +
         std::to_string(versions.rules) + "\n";
}

// "<name> <number>\n" at the front of the text, which it takes off.
std::optional<std::uint32_t> take_line(std::string_view& text, std::string_view name) {
  if (!text.starts_with(name)) return std::nullopt;
  text.remove_prefix(name.size());
  std::uint32_t number = 0;
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (failure != std::errc{} || end == text.data() + text.size() || *end != '\n') return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()) + 1);
  return number;
}

std::optional<Versions> parse(std::string_view text) {
  if (!text.starts_with(kHeadline)) return std::nullopt;
  text.remove_prefix(kHeadline.size());
  const auto format = take_line(text, "format ");
  if (!format) return std::nullopt;
  const auto rules = take_line(text, "rules ");
  if (!rules || !text.empty()) return std::nullopt;
  return Versions{*format, *rules};
}

Result<void> write_version(DiskCalls& disk, const std::string& directory, Versions versions) {
  return write_file_durably(disk, version_path(directory), crypto::as_bytes(version_text(versions)));
}

UserMessage in_words(Versions versions) {
  return UserMessage("format {}, rules {}", versions.format, versions.rules);
}

Error other_version(const std::string& directory, const UserMessage& found, Versions ours) {
  return error(
      Code::E_FORMAT_VERSION,
      UserMessage("{} has {}; this version reads {} and older rules. Run the version that wrote the "
                  "directory, and do not move any files: see docs/operations/monitoring.md, \"Disk faults\"",
                  directory, found, in_words(ours)));
}

// A directory can exist without being durable: an operator has just made it, or an earlier start failed before its
// sync. Ancestors that this process cannot read or sync belong to the system.
Result<void> sync_ancestors(DiskCalls& disk, std::string path) {
  while (path != parent_directory(path)) {
    path = parent_directory(path);
    const Descriptor ancestor(disk, disk.open(path, O_RDONLY | O_DIRECTORY));
    if (ancestor.is_open() && disk.fsync(ancestor.number()) == 0) continue;
    if (errno != EACCES && errno != EROFS && errno != EINVAL)
      return disk_error("cannot sync directory {}", path);
  }
  return {};
}

}  // namespace

Result<Versions> read_version(DiskCalls& disk, const std::string& directory) {
  const auto content = read_file(disk, version_path(directory), kVersionFileBytesMax);
  if (!content) return content.error();
  const auto found = parse(crypto::as_text(*content));
  if (!found)
    return error(Code::E_STORAGE_CORRUPT, UserMessage("{} is not a version file", version_path(directory)));
  return *found;
}

Result<DirectoryLock> DirectoryLock::take(DiskCalls& disk, const std::string& directory) {
  if (auto created = create_directory(disk, directory); !created) return created.error();
  const std::string path = directory + "/LOCK";
  Descriptor file(disk, disk.open(path, O_RDWR | O_CREAT));
  if (!file.is_open()) return disk_error("cannot open {}", path);
  if (disk.lock(file.number()) != 0) {
    if (errno == EAGAIN || errno == EACCES) {
      return error(Code::E_STORAGE_LOCKED,
                   UserMessage("{} is in use by another process, such as the running node", directory));
    }
    return disk_error("cannot lock {}", path);
  }
  return DirectoryLock(std::move(file));
}

Result<void> claim_directory(DiskCalls& disk, const std::string& directory, Versions ours) {
  if (auto created = create_directory(disk, directory); !created) return created;
  const std::string path = version_path(directory);
  if (!file_exists(disk, path)) {
    std::vector<std::string> names;
    if (disk.list(directory, names) != 0) return disk_error("cannot list directory {}", directory);
    std::erase_if(names, [](const std::string& name) { return name == "LOCK" || name == "VERSION.new"; });
    if (!names.empty())
      return other_version(directory, UserMessage("{} but no VERSION file", names.front()), ours);
    CIRCULA_TRY(sync_ancestors(disk, directory));
    return write_version(disk, directory, {ours.format, kFirstRules});
  }
  const auto found = read_version(disk, directory);
  if (!found) return found.error();
  if (found->format != ours.format || found->rules > ours.rules)
    return other_version(directory, in_words(*found), ours);
  return {};
}

Result<void> raise_rules(DiskCalls& disk, const std::string& directory, std::uint32_t rules) {
  if (!file_exists(disk, version_path(directory))) return {};
  const auto found = read_version(disk, directory);
  if (!found && found.error().code == Code::E_STORAGE_CORRUPT) return {};
  if (!found) return found.error();
  if (found->rules >= rules) return {};
  const auto written = write_version(disk, directory, {found->format, rules});
  // Somebody may have removed it meanwhile.
  return written || file_exists(disk, version_path(directory)) ? written : Result<void>();
}

}  // namespace circula::ledger
