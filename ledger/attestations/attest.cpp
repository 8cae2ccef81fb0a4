#include "ledger/attestations/attest.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/parties.h"
#include "ledger/attestations/scope.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/precedence.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kAttestTextBytesMax = 200;

Result<void> set_validity(Execution& execution, const AttestationRule& rule, proto::AttestationState& state) {
  if (state.from_s() == 0) state.set_from_s(execution.time_s());
  if (state.from_s() < 0 || state.from_s() > execution.time_s())
    return error(Code::E_TIME, "the attestation must start between 1970 and now", "from_s");
  if (rule.days_max == nullptr) {
    if (state.to_s() == 0) return {};
    return error(Code::E_TIME, "this kind of attestation does not expire; omit the end", "to_s");
  }
  const auto days_max = static_cast<DayNumber>((chain_terms(execution).*rule.days_max)());
  std::int64_t latest_s = start_of_day(day_of(state.from_s()) + days_max);
  if (rule.latest_end != nullptr) latest_s = std::min(latest_s, rule.latest_end(execution, state));
  const char* field = state.to_s() == 0 ? "from_s" : "to_s";
  if (state.to_s() == 0) state.set_to_s(latest_s);
  if (state.to_s() > latest_s)
    return error(Code::E_TIME, UserMessage("the attestation must end by {}", format_time(latest_s)), field);
  if (state.to_s() <= execution.time_s())
    return error(Code::E_TIME,
                 UserMessage("the attestation would already have expired at {}", format_time(state.to_s())),
                 field);
  return {};
}

Result<void> check_issuer_role(Execution& execution, const AttestationRule& rule,
                               const proto::AttestationState& state) {
  if (rule.issuer == Issuer::kRegulator) {
    if (!is_regulator(execution, state.issuer()))
      return error(Code::E_ROLE, "only a regulator can issue a credential", "author");
    if (!regulates(execution, state.issuer(), state)) return organisation_out_of_scope("author");
    if (state.issuer() == state.scope().organisation())
      return error(Code::E_RELATED, "a regulator cannot issue its own credential", "author");
    return {};
  }
  if (rule.issuer != Issuer::kAssessor && std::ranges::count(state.clients(), state.issuer()) != 0) return {};
  if (rule.issuer == Issuer::kClient)
    return error(Code::E_ROLE, UserMessage("this attestation must be issued by {}", state.clients(0)),
                 "author");
  CIRCULA_TRY(require_attestation(execution, proto::ATTESTATION_KIND_CREDENTIAL,
                                  credential_scope(state.issuer(), rule.credential), "author"));
  return check_issuer_independent(execution, state);
}

// Sales depend on a title's assessments. A quality report excludes other assessors, and a replacement can be revoked,
// so a holder of only H or U could use either against the holders of O. The same applies to a lawful basis,
// and to a de-identification, which removes the need for one.
Result<std::set<std::string>> current_clients(Execution& execution, const AttestationRule& rule,
                                              const proto::AttestationScope& scope) {
  const bool assesses_title =
      rule.issuer == Issuer::kAssessor && !scope.subject().empty() && scope.client().empty();
  if (rule.kind == proto::ATTESTATION_KIND_BASIS || rule.kind == proto::ATTESTATION_KIND_DEIDENTIFICATION ||
      (assesses_title &&
       (rule.kind == proto::ATTESTATION_KIND_QUALITY || attestation_in_force(execution, rule.kind, scope)))) {
    if (auto holders = operating_majority(execution, short_id(scope.subject())); !holders.empty())
      return holders;
  }
  return find_clients(execution, scope);
}

// Derived products still depend on a de-identification after the title has ended or its holders have exited. A regulator
// of the title then signs in their place.
Result<void> require_clients(Execution& execution, const proto::AttestationState& state,
                             std::set<std::string> clients) {
  if (state.kind() == proto::ATTESTATION_KIND_DEIDENTIFICATION) {
    const Registered title = must(read_registered(execution, short_id(state.scope().subject())));
    const auto is_former = [&](const std::string& oid) {
      return is_title_over(execution, title) ||
             execution.must_read<proto::OrgState>(org_key(oid)).status() == proto::ORG_STATUS_EXITED;
    };
    const RegionAndIndustry place = supervised_place(execution, title);
    if (std::erase_if(clients, is_former) != 0 && !has_regulator_approval(execution, place, place))
      return error(Code::E_POLICY,
                   "the title has ended or its holder has exited, so a regulator of the title must sign",
                   "signers");
  }
  return require_each(execution, clients, kExecutive, "signers", Code::E_POLICY);
}

// Sets the clients, and checks the issuer and the signatures.
Result<void> authorise_issue(Execution& execution, const AttestationRule& rule,
                             proto::AttestationState& state) {
  if (rule.issuer == Issuer::kCustom) {
    state.add_clients(state.issuer());
    return {};
  }
  CIRCULA_TRY(const auto clients, current_clients(execution, rule, state.scope()));
  state.mutable_clients()->Assign(clients.begin(), clients.end());
  CIRCULA_TRY(check_issuer_role(execution, rule, state));
  if (rule.issuer != Issuer::kRegulator) return require_clients(execution, state, clients);
  CIRCULA_TRY(active_organisation(execution, state.scope().organisation(), "scope.organisation"));
  return {};
}

Result<void> require_reinstatement(Execution& execution, const proto::AttestationState& revoked) {
  for (const Signer& signer : execution.signers()) {
    if (can_overrule(execution, signer.oid, revoked.revoked_by(), revoked))
      return execution.require(signer.oid, kExecutive, "signers");
  }
  // Succeeds only in a dry run, which then lists the regulator as a signer.
  const std::string& regulator = revoked.revoked_by();
  if (is_regulator(execution, regulator) && active_organisation(execution, regulator, {}) &&
      execution.require(regulator, kExecutive, "signers"))
    return {};
  return error(
      Code::E_POLICY,
      UserMessage("{} revoked the previous attestation; that regulator or a superior one must also sign",
                  revoked.revoked_by()),
      "signers");
}

Error issued_by_another_regulator(const proto::AttestationState& credential) {
  return error(Code::E_SCOPE,
               UserMessage("{} issued this credential; only that regulator or a superior one can change it",
                           credential.issuer()),
               "author");
}

Result<void> check_replaceable(Execution& execution, const AttestationRule& rule,
                               const proto::AttestationState& previous) {
  // Otherwise an assessor could keep a signed draft, and displace its successor's report or a regulator's revocation.
  const Seconds changed_s = previous.revoked_by_regulator()               ? previous.revoked_at_s()
                            : previous.issuer() != execution.author_oid() ? previous.issued_at_s()
                                                                          : 0;
  if (rule.issuer == Issuer::kAssessor && execution.has_draft() && changed_s != 0 &&
      execution.changed_since_draft(
          execution.revision_of(attested_key(rule.kind, previous.scope()), changed_s)))
    return error(Code::E_CONFLICT,
                 "a report was filed or revoked after this draft was created; create a new draft");
  if (previous.revoked_by_regulator()) return require_reinstatement(execution, previous);
  if (rule.issuer == Issuer::kRegulator && is_in_force(previous, execution.time_s()) &&
      !can_overrule(execution, execution.author_oid(), previous.issuer(), previous))
    return issued_by_another_regulator(previous);
  return {};
}

// The same for all spellings of a standard's code that differ only in spaces and punctuation.
SubjectKey revoked_standard_key(const proto::AttestationState& state) {
  proto::AttestationScope scope = state.scope();
  std::erase_if(*scope.mutable_standard(),
                [](char c) { return c == ' ' || c == '/' || c == '-' || c == '.'; });
  return unique_key("revoked-standard", crypto::sha256(attested_key(state.kind(), scope)));
}

std::optional<proto::AttestationState> revoked_spelling(Execution& execution,
                                                        const proto::AttestationState& state) {
  if (state.scope().standard().empty()) return std::nullopt;
  const auto mark = execution.read<proto::UniqueState>(revoked_standard_key(state));
  if (!mark) return std::nullopt;
  auto marked = execution.read<proto::AttestationState>(mark->subject());
  if (!must(marked).revoked_by_regulator()) marked.reset();
  return marked;
}

Result<void> store_attestation(Execution& execution, const AttestationRule& rule,
                               proto::AttestationState state) {
  CIRCULA_TRY(check_attestation_scope(execution, rule, state.scope()));
  CIRCULA_TRY(set_validity(execution, rule, state));
  CIRCULA_TRY(authorise_issue(execution, rule, state));
  const SubjectKey key = attested_key(rule.kind, state.scope());
  const auto previous = execution.read<proto::AttestationState>(key);
  // The hook runs first, because it may be the one that rejects a stranger.
  if (rule.on_issue != nullptr) {
    CIRCULA_TRY(rule.on_issue(execution, previous ? &*previous : nullptr, state));
  }
  if (previous) {
    CIRCULA_TRY(check_replaceable(execution, rule, *previous));
    if (previous->revoked_by_regulator()) mark_reversal(execution, previous->revoked_by(), key);
  }
  if (const auto revoked = revoked_spelling(execution, state)) {
    CIRCULA_TRY(require_reinstatement(execution, *revoked));
  }
  execution.change(key, kEffectAttested, state, state);
  return {};
}

Result<void> issue_attestation(Execution& execution, const AttestationRule& rule, const proto::Attest& body) {
  CIRCULA_TRY(check_data_digest(body.document(), "document"));
  CIRCULA_TRY(check_text(execution.rules().number(), body.note(), kAttestTextBytesMax, "note"));
  if (rule.check_claim != nullptr) {
    CIRCULA_TRY(rule.check_claim(body));
  }
  CIRCULA_TRY(execution.require(execution.author_oid(), kExecutive, "author"));
  proto::AttestationState state;
  state.ParseFromString(body.SerializeAsString());  // the messages are wire-compatible
  state.set_kind(rule.kind);
  state.set_issuer(execution.author_oid());
  state.set_issued_at_s(execution.time_s());
  if (!body.has_credential()) return store_attestation(execution, rule, std::move(state));
  state.mutable_credential()->Clear();
  for (const int activity : body.credential().activities()) {
    state.mutable_scope()->set_activity(static_cast<proto::Activity>(activity));
    CIRCULA_TRY(store_attestation(execution, rule, state));
  }
  return {};
}

// The same for a missing attestation, so that strangers cannot probe for filings.
Error not_revocable() {
  return error(
      Code::E_ROLE,
      "there is no such attestation, or you are neither its issuer nor a regulator with jurisdiction",
      "author");
}

// Returns whether the author acts as a regulator.
Result<bool> authorise_revocation(Execution& execution, const AttestationRule& rule,
                                  const proto::AttestationState& state) {
  const std::string& author = execution.author_oid();
  if (rule.issuer == Issuer::kRegulator) {
    if (can_overrule(execution, author, state.issuer(), state)) return true;
    if (!is_regulator(execution, author)) return not_revocable();
    if (regulates(execution, author, state)) return issued_by_another_regulator(state);
    return organisation_out_of_scope("author");
  }
  if (regulates(execution, author, state)) return true;
  const proto::AttestationScope& scope = state.scope();
  if (rule.issuer == Issuer::kClient && !scope.subject().empty() && scope.client().empty()) {
    // The holders' joint statement passes with the title, so a former or minority holder cannot revoke it.
    CIRCULA_TRY(const auto clients, current_clients(execution, rule, scope));
    if (!clients.contains(author)) return not_revocable();
    CIRCULA_TRY(require_each(execution, clients, kExecutive, "signers", Code::E_POLICY));
  } else if (author != state.issuer()) {
    return not_revocable();
  } else if (std::ranges::count(state.clients(), author) == 0) {
    const auto credential = execution.read<proto::AttestationState>(
        attested_key(proto::ATTESTATION_KIND_CREDENTIAL, credential_scope(author, rule.credential)));
    if (credential && credential->revoked_at_s() != 0)
      return error(Code::E_CRED,
                   "your credential has been revoked; ask a regulator to revoke this attestation", "author");
  }
  return false;
}

Result<void> check_no_superior_approval(Execution& execution, const proto::AttestationState& state) {
  if (state.export_().route() == proto::EXPORT_ROUTE_ASSESSMENT &&
      !is_national_regulator(execution, execution.author_oid()))
    return error(Code::E_SCOPE, "a national regulator approved this export; ask it to revoke the filing",
                 "author");
  return check_not_reversed(execution, attested_key(state.kind(), state.scope()));
}

Result<void> revoke_attestation(Execution& execution, const AttestationRule& rule,
                                const proto::Attest& body) {
  if (body.from_s() != 0 || body.to_s() != 0 || body.has_document() || !body.note().empty())
    return error(Code::E_FORMAT, "a revocation has no dates, document or note", "revoke");
  if (body.revoke().reason().empty())
    return error(Code::E_FORMAT, "a revocation requires a reason", "revoke.reason");
  CIRCULA_TRY(
      check_text(execution.rules().number(), body.revoke().reason(), kAttestTextBytesMax, "revoke.reason"));
  CIRCULA_TRY(execution.require(execution.author_oid(), kExecutive, "author"));
  CIRCULA_TRY(check_attestation_scope(execution, rule, body.scope()));
  const SubjectKey key = attested_key(rule.kind, body.scope());
  auto state = execution.read<proto::AttestationState>(key);
  if (!state) return not_revocable();
  CIRCULA_TRY(const bool as_regulator, authorise_revocation(execution, rule, *state));
  if (as_regulator && execution.author_oid() != state->issuer()) {
    CIRCULA_TRY(check_no_superior_approval(execution, *state));
  }
  // A regulator can take over a revocation; otherwise, revoking first would keep the right to reissue.
  const bool is_first = state->revoked_at_s() == 0;
  const bool takes_over = as_regulator && state->revoked_by() != execution.author_oid() &&
                          (!state->revoked_by_regulator() ||
                           can_overrule(execution, execution.author_oid(), state->revoked_by(), *state));
  if (!is_first && !takes_over)
    return error(Code::E_STATE, "the attestation has already been revoked", "revoke");
  if (is_first) state->set_revoked_at_s(execution.time_s());
  state->set_revoked_by(execution.author_oid());
  state->set_reason(body.revoke().reason());
  state->set_revoked_by_regulator(as_regulator);
  if (is_first && rule.on_revoke != nullptr) {
    CIRCULA_TRY(rule.on_revoke(execution, *state));
  }
  if (as_regulator && !state->scope().standard().empty()) {
    const auto earlier = revoked_spelling(execution, *state);
    if (!earlier || outranks(execution, execution.author_oid(), earlier->revoked_by()))
      take_unique(execution, revoked_standard_key(*state), key);
  }
  execution.change(key, kEffectAttestationRevoked, *state, *state);
  return {};
}

}  // namespace

Result<void> apply_attest(Execution& execution, std::span<const AttestationRule* const> rules,
                          const proto::Attest& body) {
  const auto kind =
      body.has_revoke() ? body.revoke().kind() : static_cast<proto::AttestationKind>(body.op_case());
  const auto rule = std::ranges::find(rules, kind, &AttestationRule::kind);
  if (rule == rules.end()) return error(Code::E_FORMAT, "specify the kind of attestation", "revoke.kind");
  return body.has_revoke() ? revoke_attestation(execution, **rule, body)
                           : issue_attestation(execution, **rule, body);
}

}  // namespace circula::ledger
