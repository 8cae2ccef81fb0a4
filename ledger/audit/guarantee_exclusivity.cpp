// G3: nobody else uses exclusively licensed data. Overlapping licences are findings under all rules (I23).
#include <fmt/core.h>

#include <algorithm>

#include "ledger/assets/rights.h"
#include "ledger/audit/guarantee_checks.h"
#include "ledger/trade/contract.h"

namespace circula::ledger {
namespace {

bool is_sole_or_exclusive(const proto::GrantState& grant) {
  return grant.terms().exclusivity() > proto::EXCLUSIVITY_NONE;
}

}  // namespace

void ExclusivityCheck::check(const CheckedEntry& entry, const GuaranteeFacts& facts,
                             const ViolationSink& sink) {
  follow(entry, facts);
  for (const GuaranteeFacts::Version& made : facts.created()) {
    const GuaranteeFacts::Title& title = facts.title(made.first);
    for (const GuaranteeFacts::Version& input : facts.inputs(made))
      check_input(title, input.first, facts, sink);
    if (made.second == 0 && title.certified) check_adoption(made.first, facts, sink);
  }
  // A report states no acts or territory, so one under older rules may well have respected the licence.
  if (entry.is_legacy()) return;
  entry.each<proto::ContractReported>(kEffectContractReported, [&](const auto& key, const auto& reported) {
    const proto::ContractReport& deal = reported.report();
    for (const auto& [id, grant] : facts.grants(id_in_field(deal.product()))) {
      if (is_sole_or_exclusive(grant) && is_running_at(grant.terms(), entry.time_s()) &&
          grant.licensee() != deal.seller() && grant.licensee() != deal.buyer())
        sink.add("sold",
                 fmt::format("{} sells data that is exclusively licensed to {}", key, grant.licensee()));
    }
  });
}

void ExclusivityCheck::follow(const CheckedEntry& entry, const GuaranteeFacts& facts) {
  const auto acquire = [&](const SubjectKey& right, const auto& holders) {
    if (!right.ends_with("/U")) return;
    for (const proto::Holder& holder : holders) {
      if (!users_.insert({id_in_key(right), holder.oid()})) continue;
      for (const auto& [id, grant] : facts.grants(id_in_key(right))) {
        if (is_sole_or_exclusive(grant)) late_users_[{id, holder.oid()}] = entry.is_legacy();
      }
    }
  };
  entry.each<proto::RightOpened>(
      kEffectRightOpened, [&](const auto& key, const auto& opened) { acquire(key, opened.holders()); });
  entry.each<proto::RightTransferred>(kEffectRightTransferred,
                                      [&](const auto& key, const auto& moved) { acquire(key, moved.to()); });
  entry.each<proto::RightEnforced>(kEffectRightEnforced,
                                   [&](const auto& key, const auto& moved) { acquire(key, moved.to()); });
  entry.each<proto::RightSeized>(kEffectRightSeized,
                                 [&](const auto& key, const auto& moved) { acquire(key, moved.to()); });
  entry.each<proto::GrantState>(effect_number::kGrant, [&](const auto&, const auto& grant) {
    if (is_sole_or_exclusive(grant)) exclusive_titles_.insert(id_in_field(grant.subject()));
  });
  entry.each<proto::LicenceGranted>(effect_number::kLicenceGranted, [&](const auto&, const auto& granted) {
    const proto::LicenceState& licence = granted.licence();
    if (permits_derivation(licence.terms()) && !licence.terms().territory().empty())
      regional_buyers_.insert({id_in_field(licence.product()), licence.licensee()});
  });
}

void ExclusivityCheck::check_input(const GuaranteeFacts::Title& made, const std::string& input,
                                   const GuaranteeFacts& facts, const ViolationSink& sink) const {
  const auto derives_now = [&](const proto::GrantState& grant) {
    return permits_derivation(grant.terms()) && is_running_at(grant.terms(), sink.entry.time_s());
  };
  const RunningGrants::OfTitle& grants = facts.grants(input);
  if (std::ranges::any_of(grants, [&](const auto& one) {
        return one.second.licensee() == made.maker && derives_now(one.second);
      }))
    return;
  for (const auto& [id, grant] : grants) {
    if (!is_sole_or_exclusive(grant) || !derives_now(grant)) continue;
    if (!grant.terms().territory().empty() && regional_buyers_.contains({input, made.maker})) continue;
    const bool is_sole = grant.terms().exclusivity() == proto::EXCLUSIVITY_SOLE;
    if (is_sole && users_.contains({input, made.maker}) && !late_users_.contains({id, made.maker})) continue;
    sink.add("derived",
             fmt::format("{} derived {} from {}, which is exclusively licensed to {}", made.maker, made.key,
                         facts.title(input).key, grant.licensee()),
             is_sole && value_or_empty(late_users_, {id, made.maker}));
  }
}

void ExclusivityCheck::check_adoption(const std::string& id, const GuaranteeFacts& facts,
                                      const ViolationSink& sink) const {
  for (const std::string& licensed : exclusive_titles_) {
    if (!facts.are_twins(id, licensed)) continue;
    for (const auto& [grant_id, grant] : facts.grants(licensed)) {
      if (is_sole_or_exclusive(grant) && sink.entry.time_s() < grant.terms().to_s())
        sink.add("twin",
                 fmt::format("{} was adopted for the same data as {}, which is exclusively licensed to {}",
                             facts.title(id).key, facts.title(licensed).key, grant.licensee()));
    }
  }
}

}  // namespace circula::ledger
