#include "node/runtime/log_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <optional>

namespace circula::node {
namespace {

std::optional<struct stat> status_of(int descriptor) {
  struct stat status {};
  return fstat(descriptor, &status) == 0 ? std::optional(status) : std::nullopt;
}

bool is_same_file(const struct stat& a, const struct stat& b) {
  return a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

}  // namespace

LogFile::LogFile() {
  const auto status = status_of(STDERR_FILENO);
  if (!status || !S_ISREG(status->st_mode) || status->st_nlink == 0) return;
  std::error_code unknown;
  path_ = std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(STDERR_FILENO), unknown);
}

ledger::Result<bool> LogFile::reopen() const {
  const auto old = status_of(STDERR_FILENO);
  struct stat there {};
  if (path_.empty() || !old || (stat(path_.c_str(), &there) == 0 && is_same_file(there, *old))) return false;
  const int file = open(path_.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, old->st_mode & 0777);
  if (file < 0)
    return ledger::error(ledger::Code::E_FILE,
                         UserMessage("cannot open {}: {}", path_.string(), std::strerror(errno)));
  // `>>node.log 2>&1`: the old file would stay on the disk for as long as one of both has it.
  const auto output = status_of(STDOUT_FILENO);
  if (output && is_same_file(*output, *old)) dup2(file, STDOUT_FILENO);
  dup2(file, STDERR_FILENO);
  close(file);
  return true;
}

}  // namespace circula::node
