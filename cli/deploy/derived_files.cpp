#include "cli/deploy/derived_files.h"

#include <boost/algorithm/string/split.hpp>
#include <filesystem>

#include "cli/shell/tarball.h"
#include "client/files/local_file.h"
#include "crypto/try.h"

namespace circula::cli::deploy {
namespace {

namespace fs = std::filesystem;

Error unwritable(const fs::path& path, const std::error_code& cause) {
  return error(Code::E_FILE, UserMessage("cannot write {}: {}", path.string(), cause.message()));
}

// The lines that `other` lacks.
std::string lines_only_in(const std::string& text, const std::string& other, char mark) {
  std::vector<std::string> lines, others;
  boost::split(lines, text, [](char c) { return c == '\n'; });
  boost::split(others, other, [](char c) { return c == '\n'; });
  std::string marked;
  for (const std::string& line : lines) {
    if (const auto same = std::ranges::find(others, line); same != others.end())
      others.erase(same);
    else if (!line.empty())
      marked += fmt::format("    {} {}\n", mark, line);
  }
  return marked;
}

std::vector<std::string> derived_paths(const fs::path& directory) {
  std::vector<std::string> paths;
  std::error_code absent;
  for (const char* top : {"hosts", "institutions", "staff"}) {
    for (fs::recursive_directory_iterator entry(directory / top, absent), end; entry != end;
         entry.increment(absent)) {
      const std::string name = entry->path().filename();
      if (entry.depth() == 1 && (name == "program" || name.starts_with("recovered-")))
        entry.disable_recursion_pending();
      else if (!entry->is_directory(absent))
        paths.push_back(entry->path().lexically_relative(directory));
    }
  }
  return paths;
}

}  // namespace

Result<std::vector<FileChange>> update_files(const std::string& directory, const DerivedFiles& files) {
  using enum DerivedFile::Kind;
  std::vector<FileChange> changes;
  std::error_code failed;
  for (const auto& [path, file] : files) {
    const fs::path whole = fs::path(directory) / path;
    const auto before = read_text(whole);
    if (before && *before == file.text) continue;
    CIRCULA_TRY(write_text(whole, file.text));
    const fs::perms mode = fs::perms::owner_read | fs::perms::owner_write;
    fs::permissions(whole, file.kind == kScript ? fs::perms::owner_all : mode, failed);
    if (failed) return unwritable(whole, failed);
    changes.push_back({path, before ? "changed" : "added"});
    if (before && file.kind == kText)
      changes.back().lines = lines_only_in(*before, file.text, '-') + lines_only_in(file.text, *before, '+');
  }
  for (const std::string& path : derived_paths(directory)) {
    if (files.contains(path)) continue;
    fs::path whole = fs::path(directory) / path;
    if (!fs::remove(whole, failed)) return unwritable(whole, failed);
    while (fs::remove(whole = whole.parent_path(), failed)) continue;  // empty directories
    changes.push_back({path, "removed"});
  }
  std::ranges::sort(changes, {}, &FileChange::path);
  return changes;
}

Result<bool> update_program(const std::string& directory) {
  constexpr std::string_view kBinary = "/lib/circula/circula";
  const std::string tarball = tarball_directory();
  if (tarball.empty()) return false;
  CIRCULA_TRY(const auto running, read_text(tarball + std::string(kBinary)));
  if (const auto copied = read_text(directory + std::string(kBinary)); copied && *copied == running)
    return false;
  const std::string partial = directory + ".part";
  std::error_code failed;
  for (const std::string& old : {partial, directory}) fs::remove_all(old, failed);
  // The tarball may have been unpacked among other files.
  for (const fs::path part :
       {"bin/circula", "libexec/circula", "lib/circula", "share/circula", "share/doc/circula"}) {
    fs::create_directories(partial / part.parent_path(), failed);
    fs::copy(tarball / part, partial / part, fs::copy_options::recursive, failed);
    if (failed) break;
  }
  if (!failed) fs::rename(partial, directory, failed);
  if (failed) return unwritable(directory, failed);
  return true;
}

}  // namespace circula::cli::deploy
