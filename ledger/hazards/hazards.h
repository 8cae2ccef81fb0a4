// Finds the hazards of a dry run's record, and those of existing subjects. All of these can throw StorageFault.
#pragma once

#include "ledger/consequences/record_changes.h"
#include "ledger/hazards/hazard.h"
#include "ledger/state/log_index.h"
#include "ledger/state/task.h"
#include "ledger/trade/contract.pb.h"

namespace circula::ledger {

// The past of subjects, which rules cannot read. It lacks the effects of the dry run itself.
struct Histories {
  BlockState& state;
  const LogIndex& index;

  // The log index of the subject's newest effect; 0 if it does not exist.
  [[nodiscard]] std::uint64_t newest_entry(const SubjectKey& key) const;
  // Its newest 1,000 effects, oldest first.
  [[nodiscard]] std::vector<HistoryRow> recent(const SubjectKey& key) const;
};

struct LastDelivery {
  std::string process, digest;
  bool is_acknowledged = false;
};
// Of a milestone, from its contract's history.
[[nodiscard]] LastDelivery last_delivery(const std::vector<HistoryRow>& history, std::uint32_t n);

[[nodiscard]] Hazards find_hazards(const RecordChanges& changes, const Histories& histories);
// Adds the tasks for subjects that have a hazard already. It is called like a Family::tasks.
void hazard_tasks(TaskList& list);

// Each adds the hazards of one topic.
void find_offer_hazards(const RecordChanges& changes, Hazards& found);
void find_sale_hazards(const RecordChanges& changes, const Histories& histories, Hazards& found);
void find_agreement_hazards(const RecordChanges& changes, Hazards& found);
void find_payment_hazards(const RecordChanges& changes, const Histories& histories, Hazards& found);
void find_renewal_hazards(const RecordChanges& changes, const Histories& histories, Hazards& found);
void offer_hazard_tasks(TaskList& list);

// If this version of the agreement pays an organisation that has since given up right O of its title, or of the asset
// whose bytes that title is.
[[nodiscard]] std::optional<Hazard> former_holder_hazard(Execution& now, const Histories& histories,
                                                         const ShortId& agreement, std::uint32_t version);
// If a third party has an exclusive licence to the asset whose bytes the product version is.
[[nodiscard]] std::optional<Hazard> exclusive_data_hazard(Execution& now, const ShortId& product,
                                                          std::uint32_t version,
                                                          const std::vector<std::string>& sides,
                                                          const proto::LicenceTerms& terms);
// If the asset whose bytes the product version is has been frozen without its products.
[[nodiscard]] std::optional<Hazard> frozen_data_hazard(Execution& now, const ShortId& product,
                                                       std::uint32_t version);

}  // namespace circula::ledger
