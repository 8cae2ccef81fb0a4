// The names of a node's ledger (name_index.h), with those of the titles' owners. They are kept as rows of the
// node's views (node/views/view.h), and read into memory when somebody searches first.
//
// Rows, after 'n'
//   key    u8 is over || u16be length || words || u16be length || owner || number
//
// Thread rule: as in view.h.
#pragma once

#include <map>

#include "node/api/backend.h"
#include "node/api/listing_search.h"
#include "node/api/name_index.h"
#include "node/runtime/mutex.h"
#include "node/views/view.h"

namespace circula::node::api {

// Empty if there is no such organisation.
[[nodiscard]] ledger::Result<std::string> organisation_name(const Backend& backend, const std::string& oid);

// Its last 16 other names, the newest first.
[[nodiscard]] ledger::Result<std::vector<std::string>> former_names(const ledger::LogIndex& index,
                                                                    const ledger::SubjectKey& organisation,
                                                                    const ledger::Subject& subject);

class FollowedNames final : public views::View {
 public:
  // REQUIRES: the backend outlives this.
  explicit FollowedNames(const Backend& backend, std::string_view words = {})
      : backend_(backend), listings_(words) {}

  [[nodiscard]] std::string_view version() const override;
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] ledger::Result<void> note(const views::Change& change, ledger::WriteBehind& rows) override;

  [[nodiscard]] ledger::Result<const NameIndex*> index(const ledger::WriteBehind& rows);

 private:
  [[nodiscard]] ledger::Result<FoldedName> name_of(const views::Change& change);
  [[nodiscard]] ledger::Result<void> note_titles_of(const ledger::SubjectKey& organisation,
                                                    ledger::WriteBehind& rows);
  void put(FoldedName name, ledger::WriteBehind& rows);

  const Backend& backend_;
  ListingSearch listings_;
  std::map<std::string, std::string> owners_;  // folded names, by organisation
  Mutex updating_;                             // among the callers of index()
  NameIndex names_;
  bool is_read_ = false;  // names_ has all rows
};

}  // namespace circula::node::api
