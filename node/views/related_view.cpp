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
    CIRCULA_TRY(const bool names_others, put(change, rows));
    if (kind == SubjectKind::kRight && names_others) return note_holders(change, rows);
  }
  if (kind == SubjectKind::kPayoutBank) {  // a takeover leaves the payout itself unchanged
    CIRCULA_TRY(
        put_again(ledger::payout_key(change.key.substr(change.key.find('/') + 1)), change.index, rows));
  }
  for (const RelatedList& concerned : concerned_by(change)) {
    CIRCULA_TRY(note_again(concerned, change.index, rows));
  }
  return {};
}

// The holders of a product's right O can accept its open orders.
ledger::Result<void> RelatedView::note_holders(const Change& right, ledger::WriteBehind& rows) const {
  const std::string id = right.key.substr(right.key.find('/') + 1, 2 * ledger::ShortId::kSize);
  CIRCULA_TRY(const bool is_asset, put_again(ledger::asset_key(id), right.index, rows));
  if (is_asset) return {};
  CIRCULA_TRY(const bool is_product, put_again(ledger::product_key(id), right.index, rows));
  if (!is_product || !right.key.ends_with("/O")) return {};
  return note_again({name_in_key(id), SubjectKind::kOrder, true}, right.index, rows);
}

ledger::Result<bool> RelatedView::put(const Change& change, ledger::WriteBehind& rows) const {
  const ledger::Subject& subject = change.subject;
  // Rights change most often, and have no tasks.
  const ledger::Openness openness = subject.kind == SubjectKind::kRight
                                        ? ledger::Openness()
                                        : ledger::openness_of(change.key, subject.fields);
  RelatedSubject now{{subject.newest_entry, openness.is_open, seams_.names(change)}};
  std::set<Name>& names = now.newest.names;
  if (openness.can_have_tasks) names.emplace(kWithTasks);
  if (openness.obligor) names.insert({Name(kWithDuties), owed_by(*openness.obligor)});
  if (openness.has_own_duties) names.emplace(kWithOwnDuties);
  if (subject.kind == SubjectKind::kLicence)
    names.insert(granted_by(change.fields<ledger::proto::LicenceState>().licensor()));
  names.erase(Name());
  std::optional<RelatedSubject> stored;
  if (!change.is_new) {
    CIRCULA_TRY(stored, find_related(rows, change.key));
  }
  const bool is_known = stored.has_value();
  const RelatedSubject before = std::move(stored).value_or(RelatedSubject());
  if (is_title(change.key)) {
    CIRCULA_TRY(now.first, title_places(change, before.first, rows));
  }
  put_related(rows, change.key, before, now);
  return !is_known || before.newest.names != names;
}

ledger::Result<bool> RelatedView::put_again(const SubjectKey& key, const ledger::LogIndex& index,
                                            ledger::WriteBehind& rows) const {
  CIRCULA_TRY(const auto subject, seams_.subject(key));
  if (!subject) return false;
  CIRCULA_TRY(put({key, *subject, index}, rows));
  return true;
}

ledger::Result<void> RelatedView::note_again(const RelatedList& list, const ledger::LogIndex& index,
                                             ledger::WriteBehind& rows) const {
  constexpr std::size_t kAtOnce = 1'000;
  std::optional<RelatedPlace> after;
  for (;;) {
    CIRCULA_TRY(const auto found, related_places(rows, list, after, kAtOnce));
    for (const RelatedPlace& place : found) {
      CIRCULA_TRY(put_again(place.key, index, rows));
    }
    if (found.size() < kAtOnce) return {};
    after = found.back();
  }
}

}  // namespace circula::node::views
