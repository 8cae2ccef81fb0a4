// Faceted search over live listings and catalogue entries. A query scans the cards of one kind.
//
// Rows, after 'b'
//   subject key    BrowseCard
//
// Thread rule: as in view.h.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "ledger/format/subject_key.h"
#include "ledger/storage/write_behind.h"
#include "ledger/values/calendar.h"
#include "node/views/browse.pb.h"

namespace circula::node::views {

// Ignores an empty value.
void add_facet(proto::BrowseCard& card, std::string_view name, std::string_view value);
// Removes the row if there is no card.
void put_card(ledger::WriteBehind& rows, const ledger::SubjectKey& key,
              const std::optional<proto::BrowseCard>& card);

enum class BrowseOrder : std::uint8_t { kNewest, kName, kCheapest, kDearest };

struct BrowseQuery {
  std::string kind;                                      // "listing" or "catalogue"
  std::vector<std::string> terms;                        // folded; all must match
  std::map<std::string, std::set<std::string>> filters;  // values by facet
  bool with_unpublished = false;
  BrowseOrder order = BrowseOrder::kNewest;
  std::size_t offset = 0, limit = 0;
  ledger::Seconds now = 0;
  std::function<std::string(const std::string& oid)> folded_name;
  // Such a subject is neither listed nor counted.
  std::function<bool(const ledger::SubjectKey&)> is_withheld = [](const auto&) { return false; };
};

struct BrowseHit {
  ledger::SubjectKey key;
  std::vector<ledger::SubjectKey> attestations;  // one of each kind that is in force
};

struct BrowseResult {
  std::size_t total = 0;
  std::vector<BrowseHit> hits;
  // Matches by facet and value. If a facet's values are alternatives, its counts ignore its own filter.
  std::map<std::string, std::map<std::string, std::size_t>> facets;
};

[[nodiscard]] ledger::Result<BrowseResult> browse(const ledger::WriteBehind& rows, const BrowseQuery& query);

}  // namespace circula::node::views
