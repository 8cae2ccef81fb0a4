#include "services/connector/admission_file.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <unistd.h>
#include <sstream>

#include "client/files/local_file.h"
#include "crypto/try.h"

namespace circula::cli::connector {
namespace {

constexpr std::size_t kAdmissionLineBytes = 64;

std::string admission_line(const std::string& contract, const Admissions& admissions) {
  return fmt::format("{:29} {:16} {:16}\n", contract, admissions.calls, admissions.unbilled);
}

}  // namespace

AdmissionFile::AdmissionFile(std::string path)
    : path_(std::move(path)),
      file_(ledger::system_disk(), ledger::system_disk().open(path_, O_WRONLY | O_CREAT)) {}

ledger::Result<AdmissionFile> AdmissionFile::open(const std::string& path,
                                                  std::map<std::string, Admissions>& stored) {
  CIRCULA_TRY(ledger::create_directory(ledger::system_disk(), ledger::parent_directory(path)));
  AdmissionFile opened(path);
  if (!opened.file_.is_open()) return ledger::disk_error("cannot open {}", path);
  CIRCULA_TRY(ledger::sync_directory(ledger::system_disk(), ledger::parent_directory(path)));
  CIRCULA_TRY(const auto text, read_text(path));
  for (; opened.end_ < text.size(); opened.end_ += kAdmissionLineBytes) {
    const std::string line = text.substr(opened.end_, kAdmissionLineBytes);
    if (line.find_first_not_of('\0') == std::string::npos) continue;  // it never reached the disk
    std::string contract;
    Admissions admissions;
    std::istringstream(line) >> contract >> admissions.calls >> admissions.unbilled;
    if (line != admission_line(contract, admissions) ||
        !opened.offsets_.emplace(contract, opened.end_).second)
      return ledger::error(
          ledger::Code::E_STORAGE_CORRUPT,
          UserMessage("{} is damaged; check that the month's logs are complete, and delete it", path));
    stored[contract] = admissions;
  }
  return opened;
}

ledger::Result<void> AdmissionFile::write(const std::string& contract, const Admissions& admissions) {
  const auto [place, is_new] = offsets_.try_emplace(contract, end_);
  if (is_new) end_ += kAdmissionLineBytes;
  const std::string line = admission_line(contract, admissions);
  if (::pwrite(file_.number(), line.data(), line.size(), static_cast<off_t>(place->second)) !=
      std::ssize(line))
    return ledger::disk_error("cannot write {}", path_);
  return {};
}

ledger::Result<void> AdmissionFile::sync() const {
  if (::fdatasync(file_.number()) != 0) return ledger::disk_error("cannot sync {}", path_);
  return {};
}

}  // namespace circula::cli::connector
