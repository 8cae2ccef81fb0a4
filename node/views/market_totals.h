// The market report: totals of contracts, sales, income and funds, together with the market view's public counts.
// The totals are not stored, because each caller may read different subjects.
#pragma once

#include <boost/json/object.hpp>
#include <deque>
#include <map>

#include "ledger/state/subject_page.h"
#include "node/views/market.pb.h"

namespace circula::node::views {

class MarketTotals {
 public:
  static constexpr std::string_view kPrefixes[] = {"org/",  "contract/", "event/",    "account/",
                                                   "hold/", "payout/",   "position/", "income/"};
  [[nodiscard]] static bool includes(const ledger::SubjectKey& key);

  void add(const ledger::SubjectKey& key, const ledger::Subject& subject);
  void remove(const ledger::Subjects& subjects);
  [[nodiscard]] boost::json::object report(std::uint64_t height, const proto::MarketCounts& counts) const;

 private:
  using Path = std::array<std::string, 3>;  // of a figure in the report
  struct Term {
    crypto::Digest subject;  // hash of the key, to save memory
    std::size_t figure;
    std::int64_t amount;
  };

  std::map<Path, std::size_t> figures_;
  std::deque<Term> terms_;
  std::map<std::string, std::string> roles_;  // each organisation's first kind, by oid
};

}  // namespace circula::node::views
