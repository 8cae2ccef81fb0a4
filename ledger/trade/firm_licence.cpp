#include "ledger/trade/firm_licence.h"

#include <algorithm>
#include <set>

#include "crypto/try.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/parties.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/quorum.h"

namespace circula::ledger {
namespace {

// A former member can neither use a licence nor consent to its end.
bool is_firm(Execution& execution, const proto::GrantState& grant) {
  return grant.terms().exclusivity() != proto::EXCLUSIVITY_NONE &&
         execution.time_s() < grant.terms().to_s() &&
         execution.must_read<proto::OrgState>(org_key(grant.licensee())).status() != proto::ORG_STATUS_EXITED;
}

Result<void> check_neutral_about(Execution& execution, const std::string& oid,
                                 const proto::GrantState& grant) {
  std::set<std::string> sides = title_owners(execution, short_id(grant.subject()));
  sides.insert(grant.licensor());
  for (const std::string& side : sides) {
    CIRCULA_TRY(check_unaffiliated(execution, oid, side, "signers"));
  }
  return {};
}

bool is_signing_arbitrator(Execution& execution, const std::string& oid) {
  return execution.has_signed(oid, kExecutive) &&
         is_active_kind(execution, oid, {proto::ORG_KIND_ARBITRATOR});
}

std::optional<Veto> firm_licence_guard(Execution& execution, const Target& target) {
  const auto licences = firm_licences(execution, target.id);
  if (licences.empty()) return std::nullopt;
  const auto& [id, grant] = *licences.begin();
  return Veto{error(Code::E_EXCLUSIVE,
                    UserMessage("{} has the sole or exclusive licence {}; revoke that licence first",
                                grant.licensee(), object_text(ObjectKind::kGrant, id)))};
}

constexpr Action kTitleEndingActions[] = {Action::kDeregister, Action::kRetire};
constexpr Guard kFirmLicenceGuards[] = {{kTitleEndingActions, firm_licence_guard}};

}  // namespace

const Family kFirmLicenceFamily = {"firm_licence", {}, {}, {}, {}, kFirmLicenceGuards};

std::map<ShortId, proto::GrantState> firm_licences(Execution& execution, const ShortId& title) {
  std::map<ShortId, proto::GrantState> licences;
  const auto state = execution.read<proto::TitleState>(title_key(title)).value_or(proto::TitleState());
  for (const proto::LentRight& lent : state.lent()) {
    auto grant = execution.must_read<proto::GrantState>(grant_key(short_id(lent.grant())));
    if (is_firm(execution, grant)) licences.emplace(short_id(lent.grant()), std::move(grant));
  }
  return licences;
}

Result<void> appoint_licence_forum(Execution& execution, proto::GrantState& grant) {
  if (!execution.rules().has(Feature::kFirmExclusivity) ||
      grant.terms().exclusivity() == proto::EXCLUSIVITY_NONE)
    return {};
  for (const Signer& signer : execution.signers()) {
    if (signer.oid == grant.licensee() || !is_signing_arbitrator(execution, signer.oid) ||
        !check_neutral_about(execution, signer.oid, grant))
      continue;
    if (grant.has_forum() && grant.forum() != signer.oid)
      return error(Code::E_REF,
                   "a licence can have only one forum; remove the other arbitrator from the signers",
                   "signers");
    grant.set_forum(signer.oid);
    execution.note_signed(signer.oid, kExecutive);
  }
  return {};
}

Result<void> require_exclusive_licensees(Execution& execution, const Registered& title,
                                         const proto::GrantState& revoked,
                                         const std::vector<std::string>& ended) {
  if (!execution.rules().has(Feature::kFirmExclusivity)) return {};
  for (const std::string& id : ended) {
    const auto grant = execution.must_read<proto::GrantState>(grant_key(short_id(id)));
    if (!is_firm(execution, grant)) continue;
    auto authority = signer_with(
        execution, {.in = supervised_place(execution, title), .over = {grant.licensee()}}, kExecutive);
    // A licensee that gives up its licence acts as the licensor of its sublicences, so its own forum has no say.
    const proto::GrantState& disputed =
        execution.has_signed(revoked.licensee(), kExecutive) ? grant : revoked;
    if (is_signing_arbitrator(execution, disputed.forum())) authority = disputed.forum();
    const bool is_decided = authority && check_neutral_about(execution, *authority, disputed);
    if (execution.require(is_decided ? must(authority) : grant.licensee(), kExecutive, "signers")) continue;
    return error(Code::E_POLICY,
                 UserMessage("{} has a sole or exclusive licence; add its signature, or that of the "
                             "licence's forum or an independent regulator of both it and the title",
                             grant.licensee()),
                 "signers");
  }
  return {};
}

}  // namespace circula::ledger
