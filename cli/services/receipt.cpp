#include "cli/services/receipt.h"

#include "client/drafts/contract_batch.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "ledger/format/canonical.h"
#include "ledger/trade/milestone.h"

namespace circula::cli::connector {

bool acknowledge(Names& names, const Deal& deal, const crypto::PublicKey& key, std::uint32_t n) {
  if (n == 0 || deal.deliveries.at(n).is_acknowledged || ledger::has_ended(*deal.milestone(n)))
    return n != 0 && deal.deliveries.at(n).is_acknowledged;
  ledger::proto::Delivery body = deal.delivery_body(n);
  body.mutable_acknowledge();
  ContractStep step{{deal.id, n}};
  step.bodies.push_back(ledger::serialise_canonical(body));
  auto sent = submit_steps(names, delivery_record(), {&step, 1}, key);
  if (sent && step.refusal) sent = *step.refusal;
  if (!sent)
    names.client().context().warn(tr("warning: the receipt was not acknowledged: {}\n",
                                     shown_sentence(translated(sent.error().detail))));
  return sent.has_value();
}

std::string acceptance_advice(Shell& shell, const Deal& deal, std::uint32_t n) {
  const ledger::proto::MilestoneState& milestone = *deal.milestone(n);
  if (milestone.status() != ledger::proto::CONTRACT_STATUS_DELIVERED) return "";
  return tr("  Unless you reject it before {}, it counts as accepted.\n",
            date_text(ledger::format_time(milestone.accept_until_s()))) +
         tr("  Next: {}\n", shell.next_command({"submit", "acceptance", "accept", short_id(deal.id),
                                                "--milestone", std::to_string(n)}));
}

}  // namespace circula::cli::connector
