// The calls that the connector has admitted to one API in one month: a line of fixed width for each contract.
//
// Crash: a line is overwritten in place and lies within one sector. A kill loses no written line, and a power loss only
// the changes since sync().
// Thread rule: one writer at a time; sync() may run beside it.
#pragma once

#include <map>
#include <string>

#include "ledger/storage/durable_file.h"

namespace circula::cli::connector {

struct Admissions {
  std::uint64_t calls = 0;
  std::uint64_t unbilled = 0;  // those of them that the logs show to have failed
};

class AdmissionFile {
 public:
  // Creates the file if it is missing, and reads it into `stored`. E_STORAGE_CORRUPT, or a disk's error.
  [[nodiscard]] static ledger::Result<AdmissionFile> open(const std::string& path,
                                                          std::map<std::string, Admissions>& stored);

  [[nodiscard]] ledger::Result<void> write(const std::string& contract, const Admissions& admissions);
  [[nodiscard]] ledger::Result<void> sync() const;

 private:
  explicit AdmissionFile(std::string path);

  std::string path_;
  ledger::Descriptor file_;
  std::map<std::string, std::size_t> offsets_;
  std::size_t end_ = 0;
};

}  // namespace circula::cli::connector
