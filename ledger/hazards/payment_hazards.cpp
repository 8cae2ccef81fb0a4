// Money that would go to an unknown account, or pay for nothing.
#include <fmt/core.h>
#include <algorithm>

#include "crypto/encoding.h"
#include "ledger/hazards/hazards.h"
#include "ledger/money/payout_accounts.h"
#include "ledger/trade/delivery.h"
#include "ledger/trade/milestone.h"

namespace circula::ledger {
namespace {

template <class Fields>
std::optional<Fields> effect_on(const Effect& effect, std::uint16_t type, std::uint32_t n) {
  Fields fields;
  return effect.type == type && fields.ParseFromString(effect.fields) && fields.n() == n
             ? std::optional(fields)
             : std::nullopt;
}

// Silence accepts a delivery, even one whose file was withdrawn or lost before the buyer came for it.
void add_unfetched_files(const Changed<proto::ContractState>& contract, const Histories& histories,
                         Hazards& found) {
  const auto& [key, is_new, before, after] = contract;
  for (int at = 0; at < std::min(before.milestones_size(), after.milestones_size()); ++at) {
    const proto::MilestoneState& milestone = after.milestones(at);
    if (!milestone.deemed() || milestone.event() == before.milestones(at).event()) continue;
    const LastDelivery last = last_delivery(histories.recent(key), static_cast<std::uint32_t>(at + 1));
    if (last.is_acknowledged || last.digest.empty() || !last.process.starts_with(kConnectorProcessPrefix))
      continue;
    const std::string path = fmt::format("/v1/served/{}/{}/{}/{}", after.seller(),
                                         object_text(ObjectKind::kContract, first_id_in(key)),
                                         object_text(ObjectKind::kProduct, short_id(after.product())),
                                         crypto::to_hex(crypto::as_bytes(last.digest)));
    found.push_back(
        {"unfetched_file",
         UserMessage("the buyer has neither acknowledged nor accepted milestone {}, and the connector does "
                     "not confirm that it serves the file; restore the file and the connector, or agree "
                     "on a price of 0 with the buyer",
                     at + 1),
         {key},
         Hazard::Question{last.process, path}});
  }
}

}  // namespace

LastDelivery last_delivery(const std::vector<HistoryRow>& history, std::uint32_t n) {
  LastDelivery last;
  for (const HistoryRow& row : history) {
    const Effect effect = must(decode_effect(row.effect));
    if (const auto started = effect_on<proto::DeliveryStarted>(effect, kEffectDeliveryStarted, n))
      last.process = started->start().provider_process();
    if (const auto completed = effect_on<proto::DeliveryCompleted>(effect, kEffectDeliveryCompleted, n))
      last = {last.process, completed->complete().content().digest()};
    if (effect_on<proto::DeliveryAcknowledged>(effect, kEffectDeliveryAcknowledged, n))
      last.is_acknowledged = true;
  }
  return last;
}

void find_payment_hazards(const RecordChanges& changes, const Histories& histories, Hazards& found) {
  for (const auto& [key, is_new, before, payout] : changes.of<proto::PayoutState>()) {
    if (!is_new || !changes.signers.contains(payout.payee())) continue;
    if (const auto confirmed = check_confirmed_account(changes.now, payout); !confirmed)
      found.push_back({"unconfirmed_account",
                       confirmed.error().detail,
                       {payout_accounts_key(payout.payee(), {payout.exchange(), payout.currency()})}});
  }
  for (const auto& contract : changes.of<proto::ContractState>())
    add_unfetched_files(contract, histories, found);
}

}  // namespace circula::ledger
