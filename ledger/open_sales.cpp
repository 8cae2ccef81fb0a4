#include "ledger/open_sales.h"

#include "crypto/try.h"
#include "ledger/chain_context.h"
#include "ledger/tasks.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/milestone.h"
#include "ledger/trade/settlement.h"

namespace circula::ledger {
namespace {

void add_open_milestones(Execution& execution, const std::vector<Task>& tasks, const std::string& payee,
                         OpenSale& sale) {
  const proto::ContractState& contract = sale.contract;
  sale.is_accepted = std::ranges::contains(contract.milestones(), proto::CONTRACT_STATUS_ACCEPTED,
                                           &proto::MilestoneState::status);
  sale.since_s = sale.is_accepted ? execution.time_s() : contract.signed_at_s();
  for (std::uint32_t n = 0; const proto::MilestoneState& milestone : contract.milestones()) {
    ++n;
    if (sale.is_accepted ? milestone.status() != proto::CONTRACT_STATUS_ACCEPTED : has_ended(milestone))
      continue;
    const auto bill = bill_of(execution, first_id_in(sale.key), n);
    const std::int64_t minor = bill ? bill->amount_minor() : milestone.amount_minor();
    const Seconds accepted_s = sale.is_accepted ? milestone.accepted_at_s() : execution.time_s();
    sale.amount_minor += minor;
    sale.since_s = std::min(sale.since_s, accepted_s);
    if (const auto shared = estimate_income(execution, contract, accepted_s, minor))
      sale.share_minor += sums_by_payee(*shared)[payee];
    for (const Task& task : tasks) {
      if (task.milestone != n || task.optional || task.is_upcoming) continue;
      sale.is_blocked |= !task.permitted;
      for (const std::string& actor : task.actors) {
        // An exchange that is also the buyer settles as the exchange.
        const bool is_buyer = actor == contract.buyer() && !sale.is_accepted;
        sale.actors.insert(actor == contract.seller() ? "seller" : is_buyer ? "buyer" : "exchange");
      }
    }
  }
}

}  // namespace

Result<std::vector<OpenSale>> open_sales(const Genesis& genesis, SubjectReader read, std::uint64_t time_ms,
                                         const std::set<SubjectKey>& contracts,
                                         const std::string& payee) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, rule_book(), time_ms));
  std::vector<OpenSale> sales;
  for (const SubjectKey& key : contracts) {
    Execution execution(state, chain, {.time_ms = time_ms});
    const auto add = [&] {
      const auto stored = execution.read<proto::ContractState>(key);
      if (!stored || std::ranges::all_of(stored->milestones(), has_ended)) return;
      LiveContract contract{first_id_in(key), *stored};
      deem_accepted(execution, contract);
      add_open_milestones(execution, tasks_of(state, chain, key), payee,
                          sales.emplace_back(key, contract.state));
    };
    if (contain("tasks", add)) return rule_fault_error();
  }
  return sales;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
