#include "ledger/hazards/hazards.h"

#include <algorithm>

#include "ledger/controls/mandate.h"
#include "ledger/market/listing.h"

namespace circula::ledger {
namespace {

bool is_hosting_mandate(const proto::MandateState& mandate) {
  const proto::MandateTerms& terms = mandate.terms();
  return mandate.revoked_by().empty() && !terms.products().empty() && terms.record_types_size() == 1 &&
         terms.record_types(0) == proto::MANDATE_TYPE_DELIVERY;
}

// A mandate is not limited to one exchange, so a former host could abandon the deliveries of later sales elsewhere.
void add_revocation_task(Execution& execution, const proto::MandateState& mandate, TaskList& list) {
  const proto::MandateTerms& terms = mandate.terms();
  const auto has_left_host = [&](const std::string& product) {
    const auto latest = execution.read<proto::UniqueState>(latest_listing_key(product, terms.agent()));
    return latest && execution.must_read<proto::ListingState>(latest->subject()).status() >=
                         proto::LISTING_STATUS_DELISTED;
  };
  if (is_mandate_in_force(mandate, execution.time_s()) &&
      std::ranges::all_of(terms.products(), has_left_host))
    list.add({.action = "revoke_mandate", .actors = {terms.principal(), terms.agent()}});
}

}  // namespace

std::uint64_t Histories::newest_entry(const SubjectKey& key) const {
  const SubjectPtr subject = state.subject(key);
  return subject ? subject->newest_entry : 0;
}

std::vector<HistoryRow> Histories::recent(const SubjectKey& key) const {
  constexpr std::uint64_t kRowsMax = 1000;
  const SubjectPtr subject = state.subject(key);
  const std::uint64_t count = subject ? subject->count() : 0;
  auto rows = index.history(key, count - std::min(count, kRowsMax), count);
  if (!rows) throw StorageFault{rows.error()};
  return *std::move(rows);
}

Hazards find_hazards(const RecordChanges& changes, const Histories& histories) {
  Hazards found;
  find_offer_hazards(changes, found);
  find_sale_hazards(changes, histories, found);
  find_agreement_hazards(changes, found);
  find_payment_hazards(changes, histories, found);
  find_renewal_hazards(changes, histories, found);
  return found;
}

void hazard_tasks(TaskList& list) {
  offer_hazard_tasks(list);
  task_rule<proto::MandateState, is_hosting_mandate, add_revocation_task>(list);
}

}  // namespace circula::ledger
