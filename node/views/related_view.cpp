#include "node/views/related_view.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/members/identity.pb.h"
#include "ledger/tasks.h"

namespace circula::node::views {
namespace {

using ledger::SubjectKey;
using ledger::SubjectKind;

// Whom an open order, a payout or an account concerns follows from other subjects, too: from the holders of
// right O to the product, from the settlement bank of the exchange, and from whether the bank has left.
std::vector<RelatedList> concerned_by(const Change& change) {
  const std::string_view rest = std::string_view(change.key).substr(change.key.find('/') + 1);
  const Name name = name_in_key(rest.substr(0, rest.find('/')));
  ledger::proto::OrgState organisation;
  switch (ledger::kind_of(change.key)) {
    case SubjectKind::kRight:
      if (rest.ends_with("/O")) return {{name, SubjectKind::kOrder, true}};
      return {};
    case SubjectKind::kOrg:
      if (!organisation.ParseFromString(change.subject.fields) ||
          organisation.status() != ledger::proto::ORG_STATUS_EXITED)
        return {};
      return {{name, SubjectKind::kPayout, true}};
    case SubjectKind::kBank:
      return {{name, SubjectKind::kPayout, true},
              {name, SubjectKind::kAccount, false},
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
  if (std::ranges::count(kinds(), ledger::kind_of(change.key)) != 0) {
    CIRCULA_TRY(put(change.key, change.subject, change.is_new, rows));
  }
  if (ledger::kind_of(change.key) ==
      SubjectKind::kPayoutBank) {  // a takeover leaves the payout itself unchanged
    const SubjectKey key = ledger::payout_key(change.key.substr(change.key.find('/') + 1));
    CIRCULA_TRY(const auto payout, seams_.subject(key));
    if (payout) return put(key, *payout, false, rows);
  }
  for (const RelatedList& concerned : concerned_by(change)) {
    // Most rights are to assets, which nobody orders; and to find a list empty reads in every file of the store.
    if (concerned.kind == SubjectKind::kOrder) {
      CIRCULA_TRY(
          const auto product,
          seams_.subject(ledger::product_key(ledger::ShortId::from(crypto::as_bytes(concerned.name)))));
      if (!product) continue;
    }
    CIRCULA_TRY(note_again(concerned, rows));
  }
  return {};
}

ledger::Result<void> RelatedView::put(const SubjectKey& key, const ledger::Subject& subject, bool is_new,
                                      ledger::WriteBehind& rows) const {
  const ledger::Openness openness = ledger::openness_of(key, subject.fields);
  RelatedSubject now{subject.newest_entry, openness.is_open, seams_.names(key, subject)};
  if (openness.can_have_tasks) now.names.emplace(kWithTasks);
  if (openness.obligor) now.names.insert({Name(kWithDuties), owed_by(*openness.obligor)});
  if (!is_new) return put_related(rows, key, now);
  put_new_related(rows, key, now);
  return {};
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
