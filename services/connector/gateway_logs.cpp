#include "services/connector/gateway_logs.h"

#include <glob.h>
#include <sys/stat.h>

#include "crypto/try.h"

namespace circula::cli::connector {

Result<GatewayLogs::Files> GatewayLogs::find(const ApiConfig& api) {
  Files files;
  for (const std::string& pattern : api.logs) {
    glob_t found{};
    const int failed = ::glob(pattern.c_str(), GLOB_ERR, nullptr, &found);
    for (const char* path : std::span(found.gl_pathv, found.gl_pathc)) {
      struct stat status {};
      if (::stat(path, &status) == 0)
        files[{status.st_mtim.tv_sec, status.st_mtim.tv_nsec, status.st_ino, status.st_size}] = path;
    }
    ::globfree(&found);
    if (failed != 0)
      return error(
          Code::E_FILE,
          UserMessage("no log matches {}; check the setting logs, and the directory's permissions", pattern));
  }
  return files;
}

Result<CallCounts> GatewayLogs::scan(const ApiConfig& api, const CountingRules& rules) {
  CIRCULA_TRY(const auto files, find(api));
  std::erase_if(last_calls_, [&](const auto& known) { return !files.contains(known.first); });
  std::vector<std::string> paths;
  std::vector<Version> versions;
  for (const auto& [version, path] : files) {
    const auto known = last_calls_.find(version);
    if (known != last_calls_.end() && known->second < rules.month.from) continue;
    paths.push_back(path);
    versions.push_back(version);
  }
  auto counts = count_calls(paths, rules);

  // A rotation during the scan would hide one file, or show it twice.
  CIRCULA_TRY(const auto after, find(api));
  const auto inodes = [](const Files& some) {
    std::map<std::string, std::uint64_t> by_path;
    for (const auto& [version, path] : some) by_path[path] = version.inode;
    return by_path;
  };
  if (inodes(files) != inodes(after))
    return error(Code::E_FILE, "the logs were rotated while they were counted");
  if (!counts) return counts;
  if (!counts->overlaps.empty()) return error(Code::E_FORMAT, counts->overlaps.front());
  // An unreadable line may belong to any month.
  for (std::size_t at = 0; at < versions.size() && counts->unreadable.count == 0; ++at)
    last_calls_[versions[at]] = counts->logs[at].last;
  return counts;
}

}  // namespace circula::cli::connector
