// The subjects of a chain, and the identifiers in their keys.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "ledger/ledger.h"

namespace circula::ledger::testing {

class Inventory {
 public:
  // Adds the subjects of the entries that the ledger has executed since the previous call.
  void update(const Ledger& ledger);

  // In the order of their creation, as are the other lists.
  [[nodiscard]] const std::vector<SubjectKey>& subjects() const { return subjects_; }
  // By subject prefix: oids for "org", public keys for "key", and otherwise ids or digests as bytes.
  [[nodiscard]] const std::vector<std::string>& names(const std::string& kind) const;
  // The first list that contains this name, or an empty one.
  [[nodiscard]] const std::vector<std::string>& names_like(const std::string& name) const;

 private:
  void add(const SubjectKey& key);

  std::uint64_t log_size_ = 0;
  std::set<SubjectKey> known_;
  std::vector<SubjectKey> subjects_;
  std::map<std::string, std::vector<std::string>> names_;
  std::map<std::string, std::string> kinds_;  // by name
};

}  // namespace circula::ledger::testing
