// Reads the records of log entries. It keeps the last envelope, which consecutive entries often share.
#pragma once

#include "ledger/format/envelope.h"
#include "node/api/backend.h"

namespace circula::node::api {

// E_STORAGE_CORRUPT.
[[nodiscard]] ledger::Error unreadable_record(std::uint64_t index);

class RecordReader {
 public:
  explicit RecordReader(const Backend& backend) : backend_(backend) {}

  [[nodiscard]] ledger::Result<ledger::proto::Record> at(std::uint64_t index);
  // The record that created the subject.
  [[nodiscard]] ledger::Result<ledger::proto::Record> first_of(const ledger::SubjectKey& key);
  // The posting date of the record read last.
  [[nodiscard]] const std::string& date() const { return date_; }

 private:
  const Backend& backend_;
  std::uint64_t index_ = 0;
  crypto::Digest envelope_id_;
  ledger::EnvelopePtr envelope_;
  std::string date_;
};

}  // namespace circula::node::api
