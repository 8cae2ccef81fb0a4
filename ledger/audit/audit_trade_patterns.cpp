#include <fmt/core.h>

#include <algorithm>
#include <deque>
#include <map>
#include <tuple>

#include "ledger/audit/audit_rule.h"
#include "ledger/audit/audit_table.h"
#include "ledger/members/chain_family.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

constexpr std::int64_t kSplitWithinS = 7 * kSecondsPerDay;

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

// One seller and one buyer make several deals in a week, each up to the limit above which two finance keys sign, and
// together above it. Holds the deals of 7 days.
class SplitSearch {
 public:
  SplitSearch(AuditFindings& findings, std::uint64_t told) : findings_(findings), told_(told) {}

  // In the order of the log.
  void add(const Deal& deal) {
    while (!by_age_.empty() && by_age_.front()->second.front().time_s + kSplitWithinS <= deal.time_s)
      close_oldest();
    const auto [week, is_new] = weeks_.try_emplace({deal.place, deal.seller, deal.buyer, deal.limit_minor});
    week->second.push_back(deal);
    if (is_new) by_age_.push_back(week);
  }
  void finish() {
    while (!by_age_.empty()) close_oldest();
  }

 private:
  using Weeks = std::map<std::tuple<std::string, std::string, std::string, std::int64_t>, std::vector<Deal>>;

  void close_oldest() {
    const std::vector<Deal> deals = std::move(weeks_.extract(by_age_.front()).mapped());
    by_age_.pop_front();
    // Each is above half of the limit, so two are above it.
    if (deals.size() < 2 || deals.back().entry < told_) return;
    std::int64_t total_minor = 0;
    std::vector<std::uint64_t> entries;
    for (const Deal& deal : deals) {
      total_minor += deal.total_minor;
      entries.push_back(deal.entry);
    }
    const Deal& one = deals.front();
    findings_.observe_all(
        "split", one.height,
        fmt::format("{} deals of up to {}, totalling {}, in the week from {} at {}: {} sells to {}",
                    deals.size(), one.amount(one.limit_minor), one.amount(total_minor),
                    format_time(one.time_s), one.exchange(), one.seller, one.buyer),
        std::move(entries));
  }

  AuditFindings& findings_;
  const std::uint64_t told_;
  Weeks weeks_;
  std::deque<Weeks::iterator> by_age_;
};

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
      if (deal.sign().total_minor() > limit_minor_ || deal.sign().total_minor() <= limit_minor_ / 2) continue;
      deals_.insert({static_cast<std::int64_t>(entry.time_ms / 1000), entry.height, entry.index,
                     deal.exchange() + "/" + deal.currency(), deal.seller(), deal.buyer(),
                     deal.sign().total_minor(), limit_minor_});
    }
  }

  void finish(const Ledger&, AuditFindings& findings) override {
    SplitSearch splits(findings, told_);
    deals_.each([&](const Deal& deal, NoValue) {
      splits.add(deal);
      told_ = deal.entry + 1;
    });
    splits.finish();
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

  std::uint64_t height_ = 0;
  std::int64_t limit_minor_ = 0;
  std::int64_t next_limit_minor_ = 0;
  AuditSet<Deal> deals_;    // above half of the limit and up to it, in the order of the log
  std::uint64_t told_ = 0;  // patterns whose last deal stands before this entry were told by an earlier audit
};

}  // namespace

std::unique_ptr<AuditRule> make_trade_patterns() { return std::make_unique<TradePatterns>(); }

}  // namespace circula::ledger
