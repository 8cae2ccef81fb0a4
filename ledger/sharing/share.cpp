#include "ledger/sharing/share.h"

#include "ledger/sharing/catalogue.h"
#include "ledger/sharing/share_duties.h"
#include "ledger/sharing/share_request.h"

namespace circula::ledger {
namespace {

Result<void> apply_share(Execution& execution, const proto::Share& body) {
  if (body.has_enter()) return enter_in_catalogue(execution, body.enter());
  if (body.has_change()) return change_catalogue_entry(execution, body.change());
  if (body.has_retire()) return retire_catalogue_entry(execution, body.retire());
  if (body.has_publish()) return publish_catalogue_entry(execution, body.publish());
  if (body.has_return_()) return return_catalogue_entry(execution, body.return_());
  return apply_share_request(execution, body);
}

// The published grade applies until a regulator has approved a lower one.
SubjectStake catalogue_stake(Execution& execution, const SubjectKey& key) {
  const auto entry = execution.must_read<proto::CatalogueState>(key);
  return {.grade = std::max(entry.content().grade(), entry.proposed().grade())};
}

SubjectStake share_stake(Execution& execution, const SubjectKey& key) {
  return {.grade = execution.must_read<proto::ShareState>(key).grade()};
}

constexpr RecordType kShareRecords[] = {
    record_type<proto::Share, apply_share>(kRecordShare, 1, "SHARE").with(kByGrade)};
constexpr EffectType kShareEffects[] = {
    effect_type<proto::CatalogueState>(kEffectCatalogue, "catalogue entry"),
    effect_type<proto::ShareState>(kEffectShare, "sharing request"),
    effect_type<proto::ShareBarState>(kEffectShareBar, "sharing bar"),
};
constexpr SubjectFields kShareSubjects[] = {
    subject_fields<proto::CatalogueState>(SubjectKind::kCatalogue, "catalogue/", catalogue_stake),
    subject_fields<proto::ShareState>(SubjectKind::kShare, "share/", share_stake),
    subject_fields<proto::ShareBarState>(SubjectKind::kShareBar, "share_bar/", nothing_at_stake),
};

}  // namespace

const Family kShareFamily = {"share", kShareRecords, kShareEffects, kShareSubjects, {}, {}, sharing_tasks};

}  // namespace circula::ledger
