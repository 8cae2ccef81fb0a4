#include "ledger/trade/exclusivity.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/purchased_licence.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

// The 34 provincial codes of GB/T 2260.
bool is_in_a_province(std::string_view region) {
  constexpr std::pair<std::string_view, std::string_view> kRanges[] = {
      {"11", "15"}, {"21", "23"}, {"31", "37"}, {"41", "46"},
      {"50", "54"}, {"61", "65"}, {"71", "71"}, {"81", "82"}};
  const std::string_view province = region.substr(0, 2);
  return std::ranges::any_of(
      kRanges, [&](const auto& range) { return range.first <= province && province <= range.second; });
}

// An invented province would otherwise be disjoint from every real territory.
bool is_nationwide(const Execution& execution, const proto::LicenceTerms& terms) {
  return terms.territory().empty() || (execution.rules().has(Feature::kStrictExclusivity) &&
                                       !std::ranges::all_of(terms.territory(), is_in_a_province));
}

bool share_place(Execution& execution, const proto::LicenceTerms& one, const proto::LicenceTerms& other) {
  if (is_nationwide(execution, one) || is_nationwide(execution, other)) return true;
  const CodeBook& codes = execution.codes();
  return std::ranges::any_of(one.territory(), [&](const std::string& here) {
    return std::ranges::any_of(other.territory(), [&](const std::string& there) {
      return codes.region_lies_within(here, there) || codes.region_lies_within(there, here);
    });
  });
}

bool overlap(Execution& execution, const proto::LicenceTerms& one, const proto::LicenceTerms& other) {
  const bool share_act = std::ranges::any_of(
      one.acts(), [&](int act) { return has_act(other, static_cast<proto::LicenceAct>(act)); });
  return share_act && one.from_s() < other.to_s() && other.from_s() < one.to_s() &&
         share_place(execution, one, other);
}

proto::GrantState stored_grant(Execution& execution, const std::string& id) {
  return execution.must_read<proto::GrantState>(grant_key(short_id(id)));
}

// Includes licences that have yet to start.
std::vector<proto::GrantState> current_licences(Execution& execution, const ShortId& subject) {
  std::vector<proto::GrantState> current;
  const auto title = execution.read<proto::TitleState>(title_key(subject));
  if (!title) return current;
  for (const proto::LentRight& lent : title->lent()) {
    if (execution.time_s() < lent.to_s()) current.push_back(stored_grant(execution, lent.grant()));
  }
  return current;
}

std::vector<proto::GrantState> running_licences(Execution& execution, const ShortId& subject) {
  auto licences = current_licences(execution, subject);
  std::erase_if(licences, [&](const auto& grant) { return execution.time_s() < grant.terms().from_s(); });
  return licences;
}

bool allows_deriving(const proto::GrantState& grant) {
  return has_act(grant.terms(), proto::LICENCE_ACT_DERIVE);
}
bool is_sole(const proto::GrantState& grant) {
  return grant.terms().exclusivity() == proto::EXCLUSIVITY_SOLE;
}
bool excludes(const proto::GrantState& grant, const std::string& oid) {
  return grant.terms().exclusivity() != proto::EXCLUSIVITY_NONE && grant.licensee() != oid;
}

// Whether a licence with these terms and this parent can be exercised despite all the rival licences.
bool avoids_rivals(Execution& execution, const std::vector<proto::GrantState>& rivals,
                   const proto::LicenceTerms& terms, const std::string& parent) {
  const std::set<std::string> above = licensees_from(execution, parent);
  return std::ranges::all_of(rivals, [&](const proto::GrantState& rival) {
    return above.contains(rival.licensee()) || !share_place(execution, terms, rival.terms());
  });
}

std::optional<Veto> derivation_guard(Execution& execution, const Target& target) {
  std::vector<proto::GrantState> own, rivals;
  for (const proto::GrantState& grant : running_licences(execution, target.id)) {
    if (!allows_deriving(grant)) continue;
    if (grant.licensee() == target.oid) own.push_back(grant);
    if (excludes(grant, target.oid)) rivals.push_back(grant);
  }
  if (rivals.empty()) return std::nullopt;
  // A sole licence spares the holders, and any standalone licence that check_beside() has admitted.
  if (!own.empty() || held_ppm(right_table(execution, target.id, proto::RIGHT_KIND_USE), target.oid) > 0)
    std::erase_if(rivals, is_sole);
  if (rivals.empty()) return std::nullopt;
  for (const proto::GrantState& grant : own) {
    if (avoids_rivals(execution, rivals, grant.terms(), grant.grant())) return std::nullopt;
  }
  for (const proto::LicenceTerms& terms : purchased_terms(execution, target)) {
    if (avoids_rivals(execution, rivals, terms, {})) return std::nullopt;
  }
  return Veto{
      error(Code::E_EXCLUSIVE, UserMessage("{} has a sole or exclusive licence to derive from this data; "
                                           "obtain a sublicence, or a licence for another territory",
                                           rivals.front().licensee()))};
}

// Holders can derive despite a sole licence, so a new holder would be a second licensee in all but name. A sublicence adds
// no restriction, because its parent is at least as exclusive.
std::optional<Veto> new_holder_guard(Execution& execution, const Target& target) {
  for (const proto::GrantState& grant : current_licences(execution, target.id)) {
    if (grant.grant().empty() && is_sole(grant) && allows_deriving(grant) && excludes(grant, target.oid))
      return Veto{error(
          Code::E_EXCLUSIVE,
          UserMessage(
              "{} has a sole licence to derive, so right U cannot gain a holder until that licence ends",
              grant.licensee()))};
  }
  return std::nullopt;
}

constexpr Action kDerivationActions[] = {Action::kDerive};
constexpr Action kNewHolderActions[] = {Action::kAcquireUse};
constexpr Action kDraftedActions[] = {Action::kDispose};
constexpr Guard kExclusivityGuards[] = {{kDraftedActions, newer_licence_guard},
                                        {kDerivationActions, derivation_guard},
                                        {kNewHolderActions, new_holder_guard}};

}  // namespace

const Family kExclusivityFamily = {"exclusivity", {}, {}, {}, {}, kExclusivityGuards};

std::set<std::string> licensees_from(Execution& execution, std::string grant) {
  std::set<std::string> licensees;
  while (!grant.empty()) {
    const proto::GrantState state = stored_grant(execution, grant);
    licensees.insert(state.licensee());
    grant = state.grant();
  }
  return licensees;
}

Revision last_exclusive_licence(Execution& execution, const ShortId& subject, bool must_derive) {
  Revision granted{title_key(subject)};
  const auto title = execution.read<proto::TitleState>(granted.key).value_or(proto::TitleState());
  for (const proto::LentRight& lent : title.lent()) {
    if (!lent.below().empty() || (must_derive && !lent.derives()) ||
        stored_grant(execution, lent.grant()).terms().exclusivity() == proto::EXCLUSIVITY_NONE)
      continue;
    granted.description += crypto::to_hex(crypto::as_bytes(lent.grant()));
    granted.changed_s = std::max(
        granted.changed_s, custody_of(execution, short_id(lent.grant()), lent.licensee()).received_at_s());
  }
  return granted;
}

std::optional<Veto> newer_licence_guard(Execution& execution, const Target& target) {
  if (target.ppm == 0 || !execution.has_draft()) return std::nullopt;
  // Only licences that the holder had to sign count, so that the others cannot lock its shares.
  const bool operates =
      held_ppm(right_table(execution, target.id, proto::RIGHT_KIND_OPERATION), target.oid) > 0;
  if (!operates && target.right != 'U') return std::nullopt;
  const Revision granted = last_exclusive_licence(execution, target.id, /*must_derive=*/!operates);
  if (!execution.changed_since_draft(granted)) return std::nullopt;
  return Veto{error(Code::E_CONFLICT,
                    UserMessage("an exclusive licence was granted at {}; review it, and create a new draft",
                                format_time(granted.changed_s)))};
}

Result<void> check_beside(Execution& execution, const proto::TitleState& title, const std::string& licensee,
                          const proto::LicenceTerms& terms, const std::set<std::string>& above,
                          const std::string& field) {
  for (const proto::LentRight& lent : title.lent()) {
    if (above.contains(lent.licensee()) || lent.licensee() == licensee || lent.to_s() <= execution.time_s())
      continue;
    const auto other = execution.must_read<proto::GrantState>(grant_key(short_id(lent.grant())));
    const bool is_exclusive = terms.exclusivity() != proto::EXCLUSIVITY_NONE ||
                              other.terms().exclusivity() != proto::EXCLUSIVITY_NONE;
    if (!is_exclusive || !overlap(execution, terms, other.terms())) continue;
    return error(
        Code::E_EXCLUSIVE,
        UserMessage(
            "licence {} of {} overlaps in acts, territory and period, and one of the two is exclusive",
            object_text(ObjectKind::kGrant, short_id(lent.grant())), lent.licensee()),
        field);
  }
  return {};
}

Result<void> check_nothing_exclusive(Execution& execution, const ShortId& subject,
                                     const std::string& licensee, const proto::LicenceTerms& terms,
                                     const std::string& field) {
  if (!execution.rules().has(Feature::kStandaloneLicences)) return {};
  const auto registered = read_registered(execution, subject);
  if (!registered) return {};
  return check_beside(execution, title_of(execution, *registered), licensee, terms, {}, field);
}

Result<void> check_report_not_excluded(Execution& execution, const proto::ContractReport& report) {
  if (!execution.rules().has(Feature::kStrictExclusivity)) return {};
  for (const proto::GrantState& grant : running_licences(execution, short_id(report.product()))) {
    if (excludes(grant, report.buyer()) && excludes(grant, report.seller()))
      return error(Code::E_EXCLUSIVE,
                   UserMessage("{} has a sole or exclusive licence, and a reported deal states no terms to "
                               "compare with it; use an exchange contract or a standalone licence",
                               grant.licensee()),
                   "report.product");
  }
  return {};
}

}  // namespace circula::ledger
