// Faceted search over cards of listings and catalogue entries, in memory. Each facet value, word and order lists its
// cards, so a query reads only the cards that it returns.
//
// A changed card gets a new position, and its old one is marked as gone. The owner replaces the index once most are.
// Thread rule: find() and withheld() may run beside each other.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>

#include "ledger/format/subject_key.h"
#include "ledger/values/calendar.h"
#include "node/runtime/mutex.h"
#include "node/views/browse.pb.h"
#include "node/views/word_index.h"

namespace circula::node::views {

enum class BrowseOrder : std::uint8_t { kNewest, kName, kCheapest, kDearest };

// Selects subjects that are neither listed nor counted. Its verdicts are kept while `list` is the same.
struct Withholding {
  std::shared_ptr<const void> list;  // null: nothing is withheld
  std::function<bool(const ledger::SubjectKey&)> includes;
};

struct BrowseQuery {
  bool wants_entries = false;                            // of the catalogue, instead of listings
  std::vector<std::string> terms;                        // all must match
  std::map<std::string, std::set<std::string>> filters;  // values by facet
  bool with_unpublished = false;
  BrowseOrder order = BrowseOrder::kNewest;
  std::size_t offset = 0, limit = 0;
  ledger::Seconds now = 0;
  Withholding withholding;
};

struct BrowseHit {
  ledger::SubjectKey key;
  std::vector<ledger::SubjectKey> attestations;  // one of each kind that is in force
};

struct FacetOption {
  std::string value;
  std::size_t matches = 0;
  bool operator==(const FacetOption&) const = default;
};

struct BrowseResult {
  std::size_t total = 0;
  std::vector<BrowseHit> hits;
  // The selected values and the most frequent others, by descending count. If a facet's values are alternatives, its
  // counts ignore its own filter.
  std::map<std::string, std::vector<FacetOption>> facets;
};

class CardIndex {
 public:
  static constexpr std::size_t kOptionsMax = 100;

  // A listing takes the facets of the attestations that were put before it. Null removes the card.
  void put(const ledger::SubjectKey& key, const proto::BrowseCard* card);
  // Returns the listings that must be put again.
  [[nodiscard]] std::vector<ledger::SubjectKey> attest(const ledger::SubjectKey& key,
                                                       const proto::BrowseCard& card);
  void name_owner(const std::string& oid, std::string folded_name);

  [[nodiscard]] bool is_mostly_gone() const;
  [[nodiscard]] BrowseResult find(const BrowseQuery& query) const;

 private:
  using Position = std::uint32_t;
  struct Posting {
    Position card;
    std::uint32_t until_s;
  };
  // The cards with one value of a facet. A frequent value moves them to `bits`, except in the facets of attestations, which can expire.
  struct FacetValue {
    std::vector<Posting> postings;
    NumberSet bits;

    void add(Position card);
    void add_until(Position card, std::uint32_t until_s);
  };
  using FacetValues = std::map<std::string, FacetValue>;
  // What every query reads of every card.
  struct Presence {
    std::uint32_t from_s, until_s;  // until_s is 0 once the card is gone
    bool is_entry, is_unpublished;
  };
  struct Summary {
    ledger::SubjectKey key;
    std::string name, currency, version;
    std::int64_t price_minor;
  };
  struct Owner {
    std::string name;
    std::vector<Position> cards;
  };
  struct ProductVersion {
    std::map<ledger::SubjectKey, proto::BrowseCard> attestations;
    std::set<ledger::SubjectKey> listings;
  };
  class Search;

  [[nodiscard]] std::vector<Position> withheld(const Withholding& withholding) const;
  [[nodiscard]] bool precedes(BrowseOrder order, Position one, Position other) const;
  // Includes the cards that are gone. Valid until the next put().
  [[nodiscard]] std::span<const Position> sorted(BrowseOrder order) const;

  std::vector<Presence> presences_;
  std::vector<Summary> summaries_;
  std::unordered_map<ledger::SubjectKey, Position> positions_;
  std::map<std::string, FacetValues> facets_;
  WordIndex words_;
  std::map<std::string, Owner> owners_;
  std::unordered_map<std::string, ProductVersion> versions_;

  struct Verdicts {
    std::shared_ptr<const void> list;
    Position checked = 0;
    std::vector<Position> withheld = {};
  };
  mutable Mutex verdicts_mutex_;
  mutable Verdicts verdicts_ CIRCULA_GUARDED_BY(verdicts_mutex_);
  mutable Mutex sorting_;
  mutable std::array<std::vector<Position>, 4> sorted_ CIRCULA_GUARDED_BY(sorting_);  // by BrowseOrder
};

}  // namespace circula::node::views
