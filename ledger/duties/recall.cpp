#include "ledger/duties/recall.h"

#include "ledger/assets/custody.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/duties/seizure.h"

namespace circula::ledger {
namespace {

Result<void> recall_title(Execution& execution, const proto::RegRecall& body) {
  proto::RegFreeze freeze;
  freeze.set_subject(body.subject());
  freeze.set_with_products(body.with_products());
  freeze.set_reason(body.reason());
  *freeze.mutable_document() = body.document();
  if (const auto frozen = issue_freeze(execution, freeze); !frozen) {
    constexpr std::string_view kOperation = "freeze";
    Error refusal = frozen.error();
    if (refusal.field.starts_with(kOperation)) refusal.field.replace(0, kOperation.size(), "recall");
    return refusal;
  }
  proto::RecallState state;
  state.set_erase_by_s(erasure_deadline(execution));
  execution.change(recall_key(execution.new_id()), kEffectRecalled, state, state);
  return {};
}

Result<void> apply_enforcement(Execution& execution, const proto::RegEnforcement& body) {
  if (body.has_recall()) return recall_title(execution, body.recall());
  if (body.has_seize()) return apply_seizure(execution, body.seize());
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kRecallRecords[] = {
    record_type<proto::RegEnforcement, apply_enforcement>(33, 2, "REG_ORDER")};
constexpr EffectType kRecallEffects[] = {effect_type<proto::RecallState>(kEffectRecalled, "recalled"),
                                         effect_type<proto::SeizureState>(kEffectSeized, "seizure"),
                                         effect_type<proto::RightSeized>(kEffectRightSeized, "seized")};
constexpr SubjectFields kRecallSubjects[] = {
    subject_fields<proto::RecallState>(SubjectKind::kRecall, "recall/", nothing_at_stake),
    subject_fields<proto::SeizureState>(SubjectKind::kSeizure, "seizure/", nothing_at_stake)};

}  // namespace

const Family kRecallFamily = {"recall", kRecallRecords, kRecallEffects, kRecallSubjects, {}};

}  // namespace circula::ledger
