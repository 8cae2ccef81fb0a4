#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

#include "ledger/audit/audit_memory.h"
#include "ledger/audit/audit_rule.h"
#include "ledger/members/chain_family.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr std::int64_t kRingWithinS = 30 * kSecondsPerDay;
constexpr std::int64_t kSplitWithinS = 7 * kSecondsPerDay;
constexpr std::int64_t kAlikePercent = 1;        // amounts of a ring differ by less
constexpr std::size_t kFollowersLookedAt = 100;  // of one deal, for a ring; a market has few

struct Deal {
  std::int64_t time_s = 0;
  std::uint64_t height = 0;
  std::uint64_t entry = 0;
  std::string place;  // "<exchange>/<currency>"
  std::string seller;
  std::string buyer;
  std::int64_t total_minor = 0;
  std::int64_t limit_minor = 0;  // above which two finance keys signed then; 0: none

  void remember(AuditMemory& memory) {
    memory(time_s, height, entry, place, seller, buyer, total_minor, limit_minor);
  }
  // What a number of minor units is in its currency.
  [[nodiscard]] std::string amount(std::int64_t minor) const {
    return amount_text(minor, std::string_view(place).substr(place.find('/') + 1));
  }
  [[nodiscard]] std::string exchange() const { return place.substr(0, place.find('/')); }
};

bool is_alike(std::int64_t left_minor, std::int64_t right_minor) {
  return std::abs(left_minor - right_minor) <= std::max(left_minor, right_minor) / 100 * kAlikePercent;
}

std::vector<std::uint64_t> entries_of(std::span<const Deal* const> deals) {
  std::vector<std::uint64_t> entries;
  for (const Deal* deal : deals) entries.push_back(deal->entry);
  return entries;
}

// ring   A sells to B and B, or somebody whom B sells to, back to A, for about the same: wash trade looks
//        so. A deal counts in one ring, so that three rounds among the same are three.
// split  one seller and one buyer make several deals in a week, each up to the limit above which two finance
//        keys sign, and together above it.
class TradePatterns final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings&) override {
    if (entry.height != height_) {
      height_ = entry.height;
      limit_minor_ = next_limit_minor_;
    }
    for (const AppliedEffect& effect : entry.effects) {
      if (effect.subject == config_key("parameters")) follow_limit(effect);
      if (!effect.subject.starts_with("contract/")) continue;
      const auto decoded = decode_effect(effect.bytes);
      proto::ContractSigned deal;
      if (!decoded || decoded->type != kEffectContractSigned || !deal.ParseFromString(decoded->fields))
        continue;
      if (deal.sign().total_minor() == 0) continue;
      deals_.push_back({static_cast<std::int64_t>(entry.time_ms / 1000), entry.height, entry.index,
                        deal.exchange() + "/" + deal.currency(), deal.seller(), deal.buyer(),
                        deal.sign().total_minor(), limit_minor_});
    }
  }

  void finish(const Ledger&, AuditFindings& findings) override {
    find_rings(findings);
    find_splits(findings);
    if (!deals_.empty()) told_ = deals_.back().entry + 1;
  }
  void remember(AuditMemory& memory) override {
    memory(height_, limit_minor_, next_limit_minor_, deals_, told_);
  }

 private:
  // What genesis says or the members decide holds from the next block on.
  void follow_limit(const AppliedEffect& effect) {
    const auto decoded = decode_effect(effect.bytes);
    proto::ParametersSet set;
    if (decoded && decoded->type == kEffectParametersSet && set.ParseFromString(decoded->fields))
      next_limit_minor_ = set.parameters().two_finance_above_minor();
  }

  // By place and seller, each in the order of the log.
  using Sales = std::map<std::pair<std::string, std::string>, std::vector<const Deal*>>;

  // Deals after `deal` in which its buyer sells for about the same.
  static std::vector<const Deal*> followers_of(const Deal& deal, std::int64_t until_s, const Sales& sales) {
    const auto of_buyer = sales.find({deal.place, deal.buyer});
    if (of_buyer == sales.end()) return {};
    std::vector<const Deal*> found;
    auto next = std::ranges::upper_bound(of_buyer->second, deal.entry, {}, &Deal::entry);
    for (std::size_t looked_at = 0;
         next != of_buyer->second.end() && (*next)->time_s < until_s && looked_at < kFollowersLookedAt;
         ++next, ++looked_at) {
      if (is_alike(deal.total_minor, (*next)->total_minor)) found.push_back(*next);
    }
    return found;
  }

  void find_rings(AuditFindings& findings) const {
    Sales sales;
    for (const Deal& deal : deals_) sales[{deal.place, deal.seller}].push_back(&deal);
    std::set<const Deal*> in_rings;
    for (const Deal& first : deals_) {
      const std::vector<const Deal*> ring = ring_from(first, sales, in_rings);
      if (ring.empty()) continue;
      in_rings.insert(ring.begin(), ring.end());
      if (ring.back()->entry < told_) continue;
      std::string sellers;
      for (const Deal* deal : ring) sellers += deal->seller + " → ";
      findings.observe_all(
          "ring", first.height,
          fmt::format("circular sales of about {} at {}: {}, from {} to {}", first.amount(first.total_minor),
                      first.exchange(), sellers + first.seller, format_time(first.time_s),
                      format_time(ring.back()->time_s)),
          entries_of(ring));
    }
  }

  // Two or three deals, the first one before the others; none: no ring.
  static std::vector<const Deal*> ring_from(const Deal& first, const Sales& sales,
                                            const std::set<const Deal*>& in_rings) {
    if (in_rings.contains(&first)) return {};
    const std::int64_t until_s = first.time_s + kRingWithinS;
    for (const Deal* second : followers_of(first, until_s, sales)) {
      if (in_rings.contains(second)) continue;
      if (second->buyer == first.seller) return {&first, second};
      for (const Deal* third : followers_of(*second, until_s, sales)) {
        if (third->buyer == first.seller && !in_rings.contains(third)) return {&first, second, third};
      }
    }
    return {};
  }

  void find_splits(AuditFindings& findings) const {
    std::map<std::tuple<std::string, std::string, std::string, std::int64_t>, std::vector<const Deal*>>
        by_sides;
    for (const Deal& deal : deals_) {
      if (deal.total_minor <= deal.limit_minor && deal.total_minor > deal.limit_minor / 2)
        by_sides[{deal.place, deal.seller, deal.buyer, deal.limit_minor}].push_back(&deal);
    }
    for (const auto& [sides, deals] : by_sides) {
      for (auto first = deals.begin(); first != deals.end();) {
        const auto end = std::find_if(first, deals.end(), [&](const Deal* deal) {
          return deal->time_s >= (*first)->time_s + kSplitWithinS;
        });
        // Each is above half of the limit, so two are above it.
        if (const Deal& one = **first; end - first > 1 && (*(end - 1))->entry >= told_) {
          std::int64_t total_minor = 0;
          for (auto deal = first; deal != end; ++deal) total_minor += (*deal)->total_minor;
          findings.observe_all(
              "split", one.height,
              fmt::format("{} deals of up to {}, totalling {}, in the week from {} at {}: {} sells to {}",
                          end - first, one.amount(one.limit_minor), one.amount(total_minor),
                          format_time(one.time_s), one.exchange(), one.seller, one.buyer),
              entries_of({first, end}));
        }
        first = end;
      }
    }
  }

  std::uint64_t height_ = 0;
  std::int64_t limit_minor_ = 0;
  std::int64_t next_limit_minor_ = 0;
  std::vector<Deal> deals_;  // in the order of the log
  std::uint64_t told_ = 0;  // patterns whose last deal stands before this entry were told by an earlier audit
};

}  // namespace

std::unique_ptr<AuditRule> make_trade_patterns() { return std::make_unique<TradePatterns>(); }

}  // namespace circula::ledger
