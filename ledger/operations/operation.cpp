#include "ledger/operations/operation.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/title.h"
#include "ledger/attestations/attestation.h"
#include "ledger/attestations/parties.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/precedence.h"
#include "ledger/members/terms.h"
#include "ledger/operations/operation_year.h"
#include "ledger/operations/public_data.h"
#include "ledger/operations/reserved_data.h"
#include "ledger/state/task.h"
#include "ledger/trade/lending.h"
#include "ledger/trade/licence.h"
#include "ledger/values/apportion.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr int kOperationResourcesMax = 16;
constexpr std::size_t kOperationReasonBytesMax = 200;

Result<void> check_operation_credential(Execution& execution, const std::string& oid,
                                        proto::Activity activity, const std::string& field) {
  CIRCULA_TRY(require_attestation(execution, proto::ATTESTATION_KIND_CREDENTIAL,
                                  credential_scope(oid, activity), field));
  return {};
}

Result<void> require_operating_department(Execution& execution, const proto::OperationState& operation,
                                          const std::string& field) {
  CIRCULA_TRY(require_each(execution, {operation.department()}, kExecutive, field, Code::E_POLICY));
  return check_operation_credential(execution, operation.department(), proto::ACTIVITY_DEPARTMENT, field);
}

Result<proto::OperationState> find_running_operation(Execution& execution, const std::string& id,
                                                     const std::string& field) {
  CIRCULA_TRY(auto operation, execution.find_object<proto::OperationState>(id, field));
  if (!is_operating(operation, execution.time_s()))
    return error(Code::E_STATE, "the operation has ended", field);
  return operation;
}

// The operator may process the raw data where they are kept, but not pass them on.
proto::LicenceTerms operator_licence(const proto::OperationState& operation, Seconds from_s, Seconds to_s) {
  proto::LicenceTerms terms;
  terms.add_acts(proto::LICENCE_ACT_PROCESS);
  terms.add_acts(proto::LICENCE_ACT_DERIVE);
  *terms.mutable_purposes() = operation.purposes();
  terms.set_from_s(from_s);
  terms.set_to_s(to_s);
  terms.set_exclusivity(proto::EXCLUSIVITY_NONE);
  terms.add_modes(proto::DELIVERY_MODE_SANDBOX);
  return terms;
}

Result<void> check_operation_term(Execution& execution, Seconds to_s) {
  const std::uint32_t years = chain_terms(execution).operation_years_max();
  const CivilDate today = civil_date(day_of(execution.time_s()));
  // Counting from the first of the month maps 29 February to 1 March.
  const DayNumber anniversary = day_number({today.year + static_cast<std::int32_t>(years), today.month, 1}) +
                                static_cast<DayNumber>(today.day) - 1;
  if (to_s > execution.time_s() && to_s <= start_of_day(anniversary)) return {};
  return error(Code::E_TERMS,
               UserMessage("the operation must end in the future and within {} years, by the start of {}",
                           years, format_date(anniversary)),
               "authorise.to_s");
}

Result<void> authorise_operator(Execution& execution, const proto::OperationAuthorise& body) {
  proto::OperationState state;
  state.set_department(execution.author_oid());
  state.set_operator_(body.operator_());
  state.set_currency(body.currency());
  *state.mutable_purposes() = body.purposes();
  state.set_from_s(execution.time_s());
  state.set_to_s(body.to_s());
  *state.mutable_document() = body.document();
  CIRCULA_TRY(check_data_digest(body.document(), "authorise.document"));
  CIRCULA_TRY(execution.codes().check_current_currency(body.currency(), "authorise.currency"));
  CIRCULA_TRY(check_operation_term(execution, body.to_s()));
  CIRCULA_TRY(
      check_licence_form(execution, operator_licence(state, state.from_s(), state.to_s()), "authorise"));
  if (state.operator_() == state.department())
    return error(Code::E_REF, "the operator must differ from the department, which is the record's author",
                 "authorise.operator");
  CIRCULA_TRY(require_operating_department(execution, state, "author"));
  CIRCULA_TRY(require_each(execution, {state.operator_()}, kExecutive, "authorise.operator", Code::E_POLICY));
  CIRCULA_TRY(check_operable(execution, state, "authorise.operator"));
  const SubjectKey key = operation_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
  execution.change(key, kEffectOperation, state, state);
  return {};
}

// A government body can obtain its credential later.
bool can_become_resource(Execution& execution, const Registered& title) {
  if (is_public_resource(execution, title)) return true;
  const auto is_government = [&](const std::string& oid) { return is_government_body(execution, oid); };
  return title.asset() != nullptr &&
         title.asset()->description().asset_class() == proto::ASSET_CLASS_PUBLIC &&
         std::ranges::any_of(title_of(execution, title).applicants(), is_government);
}

// Adding a title also reserves the other public resources with its data, which may have been sold or seized.
Result<void> require_twin_holders(Execution& execution, const Registered& title) {
  for (const ShortId& id : listed_titles(execution, title_of(execution, title).data())) {
    const Registered twin = must(read_registered(execution, id));
    if (id == title.id() || !twin.is_in_force(execution.time_s()) || !can_become_resource(execution, twin) ||
        has_reserved_data(execution, twin))
      continue;
    CIRCULA_TRY(require_reservation_consent(execution, twin, "add.asset"));
  }
  return {};
}

Result<void> check_addable_resource(Execution& execution, const Registered& title) {
  if (!is_public_resource(execution, title))
    return error(
        Code::E_PUBLIC_ASSET,
        "only a public resource can be added: an asset of class public for which a department applied",
        "add.asset");
  CIRCULA_TRY(check_unpledged(execution, title, "add.asset"));
  return require_twin_holders(execution, title);
}

// Right O is not enough, because a custodian or a disqualified department can hold it.
Result<void> require_applicant_department(Execution& execution, const Registered& asset) {
  const proto::TitleState title = title_of(execution, asset);
  std::string department;
  for (const std::string& oid : title.applicants()) {
    if (active_organisation(execution, oid, {}) &&
        check_operation_credential(execution, oid, proto::ACTIVITY_DEPARTMENT, {}) &&
        (department.empty() || execution.has_signed(oid, kExecutive)))
      department = oid;
  }
  if (!department.empty()) return execution.require(department, kExecutive, "signers");
  if (has_regulator_approval(execution, {}, {})) return {};
  return error(Code::E_CRED,
               "no applicant of the asset is an active department; a national regulator must also sign",
               "add.asset");
}

// The title's limit on running licences also bounds this list.
Result<void> list_resource_operator(Execution& execution, const proto::OperationAdd& body,
                                    const std::string& oid) {
  const auto before = operated_title(execution, short_id(body.asset())).value_or(proto::OperatedState());
  proto::OperatedState operated;
  for (const proto::ResourceOperator& row : before.operators()) {
    if (!is_grant_running(execution, row.grant())) continue;
    if (row.operator_() == oid)
      return error(Code::E_DUPLICATE,
                   UserMessage("{} already operates the asset under {}", oid,
                               object_text(ObjectKind::kOperation, short_id(row.operation_id()))),
                   "add.asset");
    *operated.add_operators() = row;
  }
  proto::ResourceOperator& added = *operated.add_operators();
  added.set_operation_id(body.operation_id());
  added.set_operator_(oid);
  added.set_grant(std::string(execution.new_id().text()));
  execution.change(operated_key(short_id(body.asset())), kEffectOperated, operated, operated);
  return {};
}

Result<void> add_public_resource(Execution& execution, const proto::OperationAdd& body) {
  CIRCULA_TRY(auto operation, find_running_operation(execution, body.operation_id(), "add.operation_id"));
  CIRCULA_TRY(require_operating_department(execution, operation, "add.operation_id"));
  CIRCULA_TRY(check_operable(execution, operation, "add.operation_id"));
  CIRCULA_TRY(const auto title, find_certified(execution, body.asset(), "add.asset"));
  CIRCULA_TRY(check_addable_resource(execution, title));
  CIRCULA_TRY(list_resource_operator(execution, body, operation.operator_()));
  CIRCULA_TRY(reserve_data(execution, title, body.operation_id()));

  proto::LicenceGrant grant;
  grant.set_subject(body.asset());
  grant.set_licensee(operation.operator_());
  grant.set_royalty_ppm(body.royalty_ppm());
  *grant.mutable_terms() = operator_licence(operation, execution.time_s(),
                                            std::min(operation.to_s(), must(title.asset()).valid_to_s()));
  if (const auto granted = grant_standalone_licence(execution, grant); !granted)
    return error(granted.error().code, granted.error().detail,
                 granted.error().code == Code::E_PPM ? "add.royalty_ppm" : "add.asset");
  CIRCULA_TRY(require_applicant_department(execution, title));

  auto& resources = *operation.mutable_resources();
  const auto known = std::ranges::find(resources, body.asset(), &proto::OperationResource::asset);
  proto::OperationResource& resource = known != resources.end() ? *known : *resources.Add();
  if (resources.size() > kOperationResourcesMax)
    return error(Code::E_LIMIT,
                 UserMessage("an operation can have at most {} resources", kOperationResourcesMax),
                 "add.asset");
  resource.set_asset(body.asset());
  resource.set_grant(std::string(execution.new_id().text()));
  execution.change(operation_key(short_id(body.operation_id())), kEffectOperation, operation, operation);
  return {};
}

Result<void> set_price_cap(Execution& execution, const proto::OperationPriceCap& body) {
  if (body.price_micros() < 0 || body.price_micros() > kAmountMax)
    return error(Code::E_AMOUNT,
                 UserMessage("the price cap must be 0 to {} millionths of a minor unit", kAmountMax),
                 "price_cap.price_micros");
  CIRCULA_TRY(const auto operation,
              find_running_operation(execution, body.operation_id(), "price_cap.operation_id"));
  CIRCULA_TRY(require_operating_department(execution, operation, "price_cap.operation_id"));
  if (std::ranges::count(operation.products(), body.product()) == 0)
    return error(Code::E_REF, "the product does not belong to this operation", "price_cap.product");
  const ShortId product = short_id(body.product());
  CIRCULA_TRY(check_operation_currency(execution, product, body.currency(), "price_cap.currency"));
  proto::OperatedState operated = must(operated_product(execution, product));
  operated.set_price_cap_micros(body.price_micros());
  operated.set_capped_at_s(execution.time_s());
  execution.change(operated_key(product), kEffectOperated, operated, operated);
  return {};
}

// Any department can operate a resource, so the regulators of its applicants can withdraw it from the operation.
std::vector<proto::OperationResource> supervised_resources(Execution& execution,
                                                           const proto::OperationState& operation) {
  const std::string& author = execution.author_oid();
  const auto is_supervised = [&](const std::string& oid) {
    return has_jurisdiction_over(execution, author, oid);
  };
  std::vector<proto::OperationResource> supervised;
  for (const proto::OperationResource& resource : operation.resources()) {
    const proto::TitleState title =
        title_of(execution, must(read_registered(execution, short_id(resource.asset()))));
    if (author != operation.operator_() && std::ranges::any_of(title.applicants(), is_supervised))
      supervised.push_back(resource);
  }
  return supervised;
}

// Returns whether a bar was added.
bool bar_resources(Execution& execution, const auto& resources) {
  bool is_added = false;
  for (const proto::OperationResource& resource : resources)
    is_added |= bar_reserved_data(execution, must(read_registered(execution, short_id(resource.asset()))));
  return is_added;
}

// Returns whether a licence was running.
bool revoke_resources(Execution& execution, const auto& resources, const std::string& reason) {
  bool is_revoked = false;
  for (const proto::OperationResource& resource : resources) {
    if (!is_grant_running(execution, resource.grant())) continue;
    revoke_standalone_licence(execution, must(read_registered(execution, short_id(resource.asset()))),
                              resource.grant(), reason);
    is_revoked = true;
  }
  return is_revoked;
}

Result<void> withdraw_resources(Execution& execution, const std::vector<proto::OperationResource>& resources,
                                const std::string& reason) {
  const bool is_barred = bar_resources(execution, resources);
  if (revoke_resources(execution, resources, reason) || is_barred) return {};
  return error(Code::E_STATE, "the resources within your jurisdiction have already been withdrawn",
               "end.operation_id");
}

Result<void> end_operation(Execution& execution, const proto::OperationEnd& body) {
  if (body.reason().empty()) return error(Code::E_FORMAT, "a reason is required", "end.reason");
  CIRCULA_TRY(check_text(execution.rules().number(), body.reason(), kOperationReasonBytesMax, "end.reason"));
  CIRCULA_TRY(auto operation,
              execution.find_object<proto::OperationState>(body.operation_id(), "end.operation_id"));
  const std::string& author = execution.author_oid();
  const bool as_regulator = author != operation.department() && is_regulator(execution, author);
  const bool is_running = is_operating(operation, execution.time_s());
  if (as_regulator) {
    const auto supervised = supervised_resources(execution, operation);
    CIRCULA_TRY(supervised.empty() ? require_operation_regulator(execution, operation)
                                   : execution.require(author, kExecutive, "author"));
    CIRCULA_TRY(check_not_reversed(execution, operation_key(short_id(body.operation_id()))));
    if (std::ssize(supervised) < operation.resources_size() &&
        !has_jurisdiction_over(execution, author, operation.department()))
      return withdraw_resources(execution, supervised, body.reason());
    // Ending the operation first must not prevent the bar.
    if (bar_resources(execution, operation.resources()) && !is_running) return {};
  } else {
    CIRCULA_TRY(execution.require(operation.department(), kExecutive, "end.operation_id"));
  }
  if (!is_running) return error(Code::E_STATE, "the operation has ended", "end.operation_id");
  revoke_resources(execution, operation.resources(), body.reason());
  operation.set_ended_at_s(execution.time_s());
  operation.set_ended_by(as_regulator ? author : operation.department());
  operation.set_reason(body.reason());
  execution.change(operation_key(short_id(body.operation_id())), kEffectOperation, operation, operation);
  return {};
}

Result<void> apply_operation(Execution& execution, const proto::AuthorisedOperation& body) {
  switch (body.op_case()) {
    case proto::AuthorisedOperation::kAuthorise:
      return authorise_operator(execution, body.authorise());
    case proto::AuthorisedOperation::kAdd:
      return add_public_resource(execution, body.add());
    case proto::AuthorisedOperation::kPriceCap:
      return set_price_cap(execution, body.price_cap());
    case proto::AuthorisedOperation::kRevenueCap:
      return set_revenue_cap(execution, body.revenue_cap());
    case proto::AuthorisedOperation::kEnd:
      return end_operation(execution, body.end());
    case proto::AuthorisedOperation::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool lacks_resources(const proto::OperationState& operation) {
  return operation.ended_at_s() == 0 && operation.resources().empty();
}

void add_resource_task(Execution& execution, const proto::OperationState& operation, TaskList& list) {
  if (is_operating(operation, execution.time_s()))
    list.add({.action = "add_resource",
              .actors = {operation.department()},
              .permitted = check_operable(execution, operation, {})});
}

bool lacks_price_cap(const proto::OperatedState& operated) {
  return !operated.operation_id().empty() && operated.capped_at_s() == 0;
}

void price_cap_task(Execution& execution, const proto::OperatedState& operated, TaskList& list) {
  const proto::OperationState operation = operation_of(execution, operated.operation_id());
  const Registered product = must(read_registered(execution, list.id()));
  if (is_operating(operation, execution.time_s()) && product.is_in_force(execution.time_s()) &&
      !must(product.product()).retired())
    list.add({.action = "set_price_cap", .actors = {operation.department()}});
}

void operation_tasks(TaskList& list) {
  task_rule<proto::OperationState, lacks_resources, add_resource_task>(list);
  task_rule<proto::OperatedState, lacks_price_cap, price_cap_task>(list);
  operation_year_tasks(list);
}

constexpr RecordType kOperationRecords[] = {
    record_type<proto::AuthorisedOperation, apply_operation>(kRecordOperation, 1, "OPERATION")
        .with(kByGrade)};
constexpr EffectType kOperationEffects[] = {
    effect_type<proto::OperationState>(kEffectOperation, "operation"),
    effect_type<proto::OperatedState>(kEffectOperated, "operated"),
    effect_type<proto::OperationProductAdded>(kEffectOperationProduct, "product added"),
    effect_type<proto::RevenueCap>(kEffectRevenueCap, "revenue cap set"),
    effect_type<proto::OperationIncome>(kEffectOperationIncome, "income counted"),
    effect_type<proto::ReservedState>(kEffectReserved, "data reserved"),
};
constexpr SubjectFields kOperationSubjects[] = {
    subject_fields<proto::OperationState>(SubjectKind::kOperation, "operation/", nothing_at_stake),
    subject_fields<proto::OperatedState>(SubjectKind::kOperated, "operated/", nothing_at_stake),
    subject_fields<proto::OperationYearState>(SubjectKind::kOperationYear, "operation_year/",
                                              nothing_at_stake),
    subject_fields<proto::ReservedState>(SubjectKind::kReserved, "reserved/", nothing_at_stake),
};

}  // namespace

const Family kOperationFamily = {"operation", kOperationRecords, kOperationEffects, kOperationSubjects, {},
                                 {},          operation_tasks};

OperatingYears operating_years(const proto::OperationState& operation) {
  const auto year_at = [](Seconds time_s) {
    return static_cast<std::uint32_t>(civil_date(day_of(time_s)).year);
  };
  return {year_at(operation.from_s()),
          year_at(operation.ended_at_s() != 0 ? operation.ended_at_s() : operation.to_s() - 1)};
}

Result<void> check_operating_year(const proto::OperationState& operation, std::uint32_t year,
                                  const std::string& field) {
  const OperatingYears years = operating_years(operation);
  if (year >= years.first && year <= years.last) return {};
  return error(Code::E_TERMS,
               UserMessage("the year must be within the operation's term, {} to {}, not {}", years.first,
                           years.last, year),
               field);
}

Result<void> check_operable(Execution& execution, const proto::OperationState& operation,
                            const std::string& field) {
  if (!is_operating(operation, execution.time_s()))
    return error(Code::E_LICENCE_INACTIVE,
                 "the authorised operation has ended, so its products are no longer sold", field);
  return check_operation_credential(execution, operation.operator_(), proto::ACTIVITY_OPERATOR, field);
}

Result<void> require_operation_regulator(Execution& execution, const proto::OperationState& operation) {
  const std::string& author = execution.author_oid();
  if (!has_authority(execution, author, {.over = {operation.department()}}))
    return error(
        Code::E_SCOPE,
        UserMessage("the author must be a regulator with jurisdiction over {}", operation.department()),
        "author");
  if (author == operation.operator_())
    return error(Code::E_RELATED, "an operator cannot regulate its own operation", "author");
  return execution.require(author, kExecutive, "author");
}

}  // namespace circula::ledger
