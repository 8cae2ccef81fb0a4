#include "node/views/related_view.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/identity.pb.h"
#include "ledger/tasks.h"
#include "ledger/trade/contract.pb.h"
#include "node/views/title_lists.h"

namespace circula::node::views {
namespace {

using ledger::SubjectKey;
using ledger::SubjectKind;

// Whom a payout or an account concerns follows from other subjects, too: from the settlement bank of the exchange, and
// from whether the bank has left.
std::vector<RelatedList> concerned_by(const Change& change) {
  const std::string_view rest = std::string_view(change.key).substr(change.key.find('/') + 1);
  const Name name = name_in_key(rest.substr(0, rest.find('/')));
  ledger::proto::OrgState organisation;
  switch (ledger::kind_of(change.key)) {
    case SubjectKind::kOrg:
      if (!organisation.ParseFromString(change.subject.fields) ||
          organisation.status() != ledger::proto::ORG_STATUS_EXITED)
        return {};
      return {{name, SubjectKind::kPayout, true}};
    case SubjectKind::kBank:
      return {{name, SubjectKind::kPayout, true},
              {name, SubjectKind::kAccount, false},
              {name, SubjectKind::kPayoutAccounts, false},
              {name, SubjectKind::kPosition, false},
              {name, SubjectKind::kCycle, false}};
    default:
      return {};
  }
}

}  // namespace

// Events, income and periods are many, and their keys name whose they are.
const std::vector<SubjectKind>& RelatedView::kinds() {
  using enum SubjectKind;
  static const auto kinds = [] {
    std::vector all{kAccount, kAgreement, kCertificate, kGrant, kKey,
                    kLicence, kRight,     kSeizure,     kTerms, kVoucher};
    for (const ledger::SubjectKindRow& row : ledger::subject_kinds()) {
      if (ledger::can_be_open(row) && std::ranges::count(all, row.kind) == 0) all.push_back(row.kind);
    }
    return all;
  }();
  return kinds;
}

bool RelatedView::follows(SubjectKind kind) const {
  return kind == SubjectKind::kOrg || kind == SubjectKind::kBank || kind == SubjectKind::kPayoutBank ||
         std::ranges::count(kinds(), kind) != 0;
}

ledger::Result<void> RelatedView::note(const Change& change, ledger::WriteBehind& rows) {
  const SubjectKind kind = change.subject.kind;
  if (std::ranges::count(kinds(), kind) != 0) {
    CIRCULA_TRY(const bool names_others, put(change.key, change.subject, change.is_new, rows));
    if (kind == SubjectKind::kRight && names_others) return note_holders(change, rows);
    if (is_title(change.key)) return list_title(change, rows);
  }
  if (kind == SubjectKind::kPayoutBank) {  // a takeover leaves the payout itself unchanged
    const SubjectKey key = ledger::payout_key(change.key.substr(change.key.find('/') + 1));
    CIRCULA_TRY(const auto payout, seams_.subject(key));
    if (payout) {
      CIRCULA_TRY(put(key, *payout, false, rows));
    }
  }
  for (const RelatedList& concerned : concerned_by(change)) {
    CIRCULA_TRY(note_again(concerned, rows));
  }
  return {};
}

// The holders of a product's right O can accept its open orders.
ledger::Result<void> RelatedView::note_holders(const Change& right, ledger::WriteBehind& rows) const {
  const std::string id = right.key.substr(right.key.find('/') + 1, 2 * ledger::ShortId::kSize);
  for (const SubjectKey& key : {ledger::asset_key(id), ledger::product_key(id)}) {
    CIRCULA_TRY(const auto title, seams_.subject(key));
    if (!title) continue;
    CIRCULA_TRY(list_title({key, *title, right.index}, rows));
    if (ledger::kind_of(key) != SubjectKind::kProduct || !right.key.ends_with("/O")) break;
    return note_again({name_in_key(id), SubjectKind::kOrder, true}, rows);
  }
  return {};
}

ledger::Result<bool> RelatedView::put(const SubjectKey& key, const ledger::Subject& subject, bool is_new,
                                      ledger::WriteBehind& rows) const {
  // Rights change most often, and have no tasks.
  const ledger::Openness openness =
      subject.kind == SubjectKind::kRight ? ledger::Openness() : ledger::openness_of(key, subject.fields);
  RelatedSubject now{subject.newest_entry, openness.is_open, seams_.names(key, subject)};
  if (openness.can_have_tasks) now.names.emplace(kWithTasks);
  if (openness.obligor) now.names.insert({Name(kWithDuties), owed_by(*openness.obligor)});
  if (openness.has_own_duties) now.names.emplace(kWithOwnDuties);
  if (ledger::proto::LicenceState licence;
      subject.kind == SubjectKind::kLicence && licence.ParseFromString(subject.fields))
    now.names.insert(granted_by(licence.licensor()));
  std::optional<RelatedSubject> before;
  if (!is_new) {
    CIRCULA_TRY(before, find_related(rows, key));
  }
  put_related(rows, key, before, now);
  return !before || before->names != now.names;
}

ledger::Result<void> RelatedView::note_again(const RelatedList& list, ledger::WriteBehind& rows) const {
  constexpr std::size_t kAtOnce = 1'000;
  std::optional<RelatedPlace> after;
  for (;;) {
    CIRCULA_TRY(const auto found, related_places(rows, list, after, kAtOnce));
    for (const RelatedPlace& place : found) {
      CIRCULA_TRY(const auto subject, seams_.subject(place.key));
      if (!subject) continue;
      CIRCULA_TRY(put(place.key, *subject, false, rows));
    }
    if (found.size() < kAtOnce) return {};
    after = found.back();
  }
}

}  // namespace circula::node::views
