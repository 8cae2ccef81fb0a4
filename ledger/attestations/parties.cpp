#include "ledger/attestations/parties.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"

namespace circula::ledger {
namespace {

proto::OrgState party_state(Execution& execution, const std::string& oid) {
  return execution.read<proto::OrgState>(org_key(oid)).value_or(proto::OrgState());
}

bool is_current_licensee(Execution& execution, const Registered& title, const std::string& oid) {
  const proto::TitleState state = title_of(execution, title);
  return std::ranges::any_of(state.lent(), [&](const proto::LentRight& lent) {
    return lent.licensee() == oid && execution.time_s() < lent.to_s();
  });
}

struct HolderMajority {
  std::set<std::string> holders;
  std::uint64_t signed_ppm = 0;
};

// The holders that have signed, and as many of the largest others as a majority requires.
HolderMajority complete_majority(const Execution& execution, const proto::RightState& table) {
  HolderMajority majority;
  std::vector<proto::Holder> others;
  for (const proto::Holder& holder : table.holders()) {
    if (execution.has_signed(holder.oid(), kExecutive)) {
      majority.holders.insert(holder.oid());
      majority.signed_ppm += holder.ppm();
    } else {
      others.push_back(holder);
    }
  }
  std::ranges::stable_sort(others, std::greater(), &proto::Holder::ppm);
  std::uint64_t ppm = majority.signed_ppm;
  for (const proto::Holder& holder : others) {
    if (ppm >= kHolderQuorumPpm) break;
    majority.holders.insert(holder.oid());
    ppm += holder.ppm();
  }
  return majority;
}

// Whether the organisations hold a majority of right O or, if the title lacks it, of every right that has holders.
bool still_control(Execution& execution, const ShortId& title, const std::set<std::string>& oids) {
  const auto hold_majority = [&](proto::RightKind right) {
    const proto::RightState table = right_table(execution, title, right);
    std::uint64_t ppm = 0;
    for (const std::string& oid : oids) ppm += held_ppm(table, oid);
    return table.holders().empty() || ppm >= kHolderQuorumPpm;
  };
  const bool has_operators = !right_table(execution, title, proto::RIGHT_KIND_OPERATION).holders().empty();
  return has_operators ? hold_majority(proto::RIGHT_KIND_OPERATION)
                       : std::ranges::all_of(kRightKinds, hold_majority);
}

}  // namespace

std::set<std::string> title_owners(Execution& execution, const ShortId& title) {
  std::set<std::string> owners;
  for (const proto::RightKind right : kRightKinds) {
    const proto::RightState table = right_table(execution, title, right);
    for (const proto::Holder& holder : table.holders()) owners.insert(holder.oid());
  }
  if (!owners.empty()) return owners;
  const auto registered = read_registered(execution, title);
  if (!registered) return {};
  const proto::TitleState state = title_of(execution, *registered);
  return {state.applicants().begin(), state.applicants().end()};
}

bool is_government_body(Execution& execution, const std::string& oid) {
  const proto::OrgState state = party_state(execution, oid);
  return has_kind(state, proto::ORG_KIND_DEPARTMENT) || has_kind(state, proto::ORG_KIND_TAX_AUTHORITY) ||
         has_kind(state, proto::ORG_KIND_REGULATOR);
}

Result<std::set<std::string>> find_clients(Execution& execution, const proto::AttestationScope& scope) {
  if (scope.subject().empty()) return std::set{scope.organisation()};
  CIRCULA_TRY(const auto title, find_registered(execution, scope.subject(), "scope.subject"));
  // Such a filing serves only its own client, which may be a lender, or a seller that has since transferred its share.
  if (!scope.recipient().empty()) return std::set{scope.client()};
  if (const std::string& client = scope.client(); !client.empty()) {
    if (title_owners(execution, title.id()).contains(client) || is_current_licensee(execution, title, client))
      return std::set{client};
    return error(
        Code::E_NO_RIGHT,
        UserMessage("{} is not a holder or licensee of the title, or an applicant awaiting certification",
                    client),
        "scope.client");
  }
  HolderMajority best;
  for (const proto::RightKind right : kRightKinds) {
    HolderMajority majority = complete_majority(execution, right_table(execution, title.id(), right));
    if (best.holders.empty() || majority.signed_ppm > best.signed_ppm) best = std::move(majority);
  }
  return best.holders.empty() ? title_owners(execution, title.id()) : best.holders;
}

std::set<std::string> operating_majority(Execution& execution, const ShortId& title) {
  return complete_majority(execution, right_table(execution, title, proto::RIGHT_KIND_OPERATION)).holders;
}

Result<void> check_issuer_independent(Execution& execution, const proto::AttestationState& attestation) {
  const proto::AttestationScope& scope = attestation.scope();
  std::set<std::string> interested(attestation.clients().begin(), attestation.clients().end());
  if (!scope.recipient().empty()) interested.insert(scope.recipient());
  if (!scope.subject().empty()) {
    CIRCULA_TRY(const auto title, find_registered(execution, scope.subject(), "scope.subject"));
    const proto::TitleState state = title_of(execution, title);
    interested.insert(state.applicants().begin(), state.applicants().end());
    interested.merge(title_owners(execution, title.id()));
    if (attestation.kind() == proto::ATTESTATION_KIND_DEIDENTIFICATION && title.product() != nullptr) {
      const auto version =
          execution.must_read<proto::ProductVersionState>(product_key(title.id(), scope.version()));
      for (const proto::ProductInput& input : version.description().inputs())
        interested.merge(title_owners(execution, short_id(input.subject())));
    }
  }
  for (const std::string& oid : interested) {
    CIRCULA_TRY(check_unaffiliated(execution, attestation.issuer(), oid, "author"));
  }
  return {};
}

bool regulates(Execution& execution, const std::string& oid, const proto::AttestationState& attestation) {
  if (!has_kind(party_state(execution, oid), proto::ORG_KIND_REGULATOR)) return false;
  std::set<std::string> supervised;
  for (const std::string& client : attestation.clients()) {
    if (is_in_scope(execution, oid, seat_of(execution, client))) supervised.insert(client);
  }
  if (const auto title = find_registered(execution, attestation.scope().subject(), {})) {
    if (is_in_scope(execution, oid, supervised_place(execution, *title))) return true;
    // An attestation of the whole title passes with it, and sales depend on it.
    if (attestation.scope().client().empty() && !still_control(execution, title->id(), supervised))
      return false;
  }
  return !supervised.empty();
}

bool can_overrule(Execution& execution, const std::string& oid, const std::string& regulator,
                  const proto::AttestationState& attestation) {
  const proto::OrgState earlier = party_state(execution, regulator);
  if (!regulates(execution, regulator, attestation) || earlier.status() == proto::ORG_STATUS_EXITED)
    return regulates(execution, oid, attestation);
  return oid == regulator || (is_in_scope(execution, oid, seat_of(execution, regulator)) &&
                              !is_in_scope(execution, regulator, seat_of(execution, oid)));
}

}  // namespace circula::ledger
