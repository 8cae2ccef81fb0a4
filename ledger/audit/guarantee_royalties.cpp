// G1: compares the income that a sale books for a licensed title's payees with the rate in the licence.
#include <fmt/core.h>

#include <algorithm>

#include "ledger/agreements/income.h"
#include "ledger/assets/product.pb.h"
#include "ledger/audit/guarantee_checks.h"
#include "ledger/trade/settlement.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

// 0 without a standalone licence, because a purchased licence has no royalty.
std::uint32_t lowest_licensed_ppm(const RunningGrants::OfTitle& grants, const std::string& maker,
                                  std::int64_t time_s) {
  std::set<std::uint32_t> rates;
  for (const auto& [id, grant] : grants) {
    if (grant.licensee() == maker && permits_derivation(grant.terms()) &&
        is_running_at(grant.terms(), time_s))
      rates.insert(grant.royalty_ppm());
  }
  return rates.empty() ? 0 : *rates.begin();
}

// The income booked at and below the title's distribution nodes.
std::int64_t income_through_title(const CheckedEntry& entry, const std::string& title) {
  std::vector<std::string> paths;
  entry.each<proto::NodeDistributed>(kEffectNodeDistributed, [&](const auto& key, const auto& distributed) {
    if (id_in_field(distributed.node().product()) == title)
      paths.push_back(key.substr(key.rfind('/') + 1) + ".");
  });
  std::int64_t total_minor = 0;
  entry.each<proto::IncomeBooked>(kEffectIncomeBooked, [&](const auto&, const auto& booked) {
    for (const proto::IncomeLine& line : booked.lines()) {
      const auto contains_line = [&](const std::string& path) {
        return (line.path() + ".").starts_with(path);
      };
      if (std::ranges::any_of(paths, contains_line)) total_minor += line.amount_minor();
    }
  });
  return total_minor;
}

// Each step and each line of the sale's own node can round away one minor unit.
std::int64_t rounding_allowance_minor(const CheckedEntry& entry) {
  std::int64_t allowance = 0;
  entry.each<proto::NodeDistributed>(kEffectNodeDistributed, [&](const auto& key, const auto& distributed) {
    const auto& lines = distributed.node().lines();
    if (key.ends_with("/0") && !lines.empty())
      allowance = std::int64_t{lines.size()} + lines.rbegin()->step();
  });
  return allowance;
}

}  // namespace

void RoyaltiesCheck::check(const CheckedEntry& entry, const GuaranteeFacts& facts,
                           const ViolationSink& sink) {
  entry.each<proto::ProductVersionMade>(
      effect_number::kProductVersionMade, [&](const auto& key, const auto& made) {
        const GuaranteeFacts::Title& product = facts.title(id_in_key(key));
        const auto owe = [&](const std::string& title, std::uint32_t ppm) {
          if (ppm == 0) return;
          std::uint32_t& owed = owed_ppm_[{id_in_key(key), product.newest}][title];
          owed = std::max(owed, ppm);
        };
        for (const proto::ProductInput& input : made.description().inputs()) {
          const std::string id = id_in_field(input.subject());
          if (input.basis() == proto::INPUT_BASIS_LICENCE)
            owe(id, lowest_licensed_ppm(facts.grants(id), product.maker, entry.time_s()));
          for (const auto& [title, ppm] : owed_ppm_.value_or_empty({id, input.version()})) owe(title, ppm);
        }
      });
  entry.each<proto::EventSettled>(kEffectEventSettled, [&](const auto&, const auto& sale) {
    const GuaranteeFacts::Deal& deal = facts.deal(id_in_field(sale.contract()));
    for (const auto& [title, ppm] : owed_ppm_.value_or_empty(deal.sold)) {
      const auto due_minor = static_cast<std::int64_t>(Wide{sale.gross_minor()} * ppm / kWholePpm);
      const std::int64_t paid_minor = income_through_title(entry, title);
      if (paid_minor + rounding_allowance_minor(entry) >= due_minor) continue;
      sink.add("underpaid",
               fmt::format("a sale of {} paid {} to {}, whose licence requires {}",
                           facts.title(deal.sold.first).key, amount_text(paid_minor, sale.currency()),
                           facts.title(title).key, amount_text(due_minor, sale.currency())),
               deal.legacy);
    }
  });
}

}  // namespace circula::ledger
