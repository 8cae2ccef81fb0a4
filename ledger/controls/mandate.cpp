#include "ledger/controls/mandate.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/registered.h"
#include "ledger/money/account.h"
#include "ledger/state/task.h"

namespace circula::ledger {
namespace {

constexpr int kMandateProductsMax = 32;

Result<void> check_mandate_terms(const Execution& execution, const proto::MandateTerms& terms) {
  const auto& types = terms.record_types();
  if (types.empty() || types[0] == proto::MANDATE_TYPE_UNSPECIFIED ||
      std::ranges::adjacent_find(types, std::greater_equal()) != types.end())
    return error(Code::E_FORMAT, "the mandate requires at least one record type, in ascending order",
                 "grant.record_types");
  if (terms.products_size() > kMandateProductsMax)
    return error(Code::E_LIMIT,
                 UserMessage("a mandate can list at most 32 products, not {}", terms.products_size()),
                 "grant.products");
  CIRCULA_TRY(execution.codes().check_currency(terms.currency(), "grant.currency"));
  CIRCULA_TRY(check_amount(terms.deal_limit_minor(), "grant.deal_limit_minor"));
  CIRCULA_TRY(check_amount(terms.total_limit_minor(), "grant.total_limit_minor"));
  if (terms.deal_limit_minor() > terms.total_limit_minor())
    return error(Code::E_AMOUNT, "the limit per deal must not exceed the total limit",
                 "grant.deal_limit_minor");
  if (terms.to_s() <= execution.time_s() || terms.to_s() > kTimeMax)
    return error(Code::E_TERMS, "the mandate must end in the future, and by the year 9999", "grant.to_s");
  if (terms.agent() == terms.principal())
    return error(Code::E_TERMS, "an organisation cannot be its own agent", "grant.agent");
  return {};
}

Result<void> grant_mandate(Execution& execution, const proto::MandateTerms& terms) {
  CIRCULA_TRY(check_mandate_terms(execution, terms));
  CIRCULA_TRY(require_each(execution, {terms.principal()}, kExecutive, "grant.principal", Code::E_POLICY));
  CIRCULA_TRY(require_each(execution, {terms.agent()}, kExecutive, "grant.agent", Code::E_POLICY));
  for (const std::string& product : terms.products()) {
    CIRCULA_TRY(find_registered(execution, product, "grant.products"));
  }
  const SubjectKey key = mandate_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
  proto::MandateState state;
  *state.mutable_terms() = terms;
  execution.change(key, kEffectMandateGranted, state, state);
  return {};
}

Result<void> revoke_mandate(Execution& execution, const proto::MandateRevoke& body) {
  const std::string field = "revoke.mandate";
  const std::string& author = execution.author_oid();
  auto state = execution.find_object<proto::MandateState>(body.mandate(), field);
  if (!state && state.error().code == Code::E_FORMAT) return state.error();
  if (!state || (author != state->terms().principal() && author != state->terms().agent()))
    return error(Code::E_POLICY, "there is no such object, or your organisation is not a party to it", field);
  CIRCULA_TRY(execution.require(author, kExecutive, "author"));
  if (!is_mandate_in_force(*state, execution.time_s()))
    return error(Code::E_STATE, "the mandate has already ended", field);
  state->set_revoked_by(author);
  execution.change(mandate_key(short_id(body.mandate())), kEffectMandateRevoked, *state, *state);
  return {};
}

Result<void> apply_delegate(Execution& execution, const proto::Delegate& body) {
  if (body.has_grant()) return grant_mandate(execution, body.grant());
  if (body.has_revoke()) return revoke_mandate(execution, body.revoke());
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool revokes_mandate(const proto::Delegate& body) { return body.has_revoke(); }
bool is_unrevoked_mandate(const proto::MandateState& state) { return state.revoked_by().empty(); }

SubjectStake mandate_stake(Execution& execution, const SubjectKey& key) {
  const auto terms = execution.must_read<proto::MandateState>(key).terms();
  return {{}, terms.currency(), terms.total_limit_minor()};
}

constexpr RecordType kMandateRecords[] = {
    record_type<proto::Delegate, apply_delegate, revokes_mandate>(kRecordDelegate, 1, "DELEGATE")
        .with(kByAmount)};
constexpr EffectType kMandateEffects[] = {
    effect_type<proto::MandateState>(kEffectMandateGranted, "mandate granted"),
    effect_type<proto::MandateState>(kEffectMandateRevoked, "mandate revoked"),
    effect_type<proto::MandateUsed>(kEffectMandateUsed, "mandate used"),
    effect_type<proto::AgentState>(kEffectAgentNamed, "agent named")};
constexpr SubjectFields kMandateSubjects[] = {
    subject_fields<proto::MandateState>(SubjectKind::kMandate, "mandate/", mandate_stake),
    subject_fields<proto::AgentState>(SubjectKind::kAgent, "agent/", nothing_at_stake)};

}  // namespace

const Family kMandateFamily = {"mandate",
                               kMandateRecords,
                               kMandateEffects,
                               kMandateSubjects,
                               {},
                               {},
                               task_rule<proto::MandateState, is_unrevoked_mandate>};

}  // namespace circula::ledger
