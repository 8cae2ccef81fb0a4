#include "cli/proofs/dated_proof.h"

#include <algorithm>

#include "client/text/end_text.h"
#include "crypto/try.h"
#include "ledger/assets/rights.pb.h"

namespace circula::cli {

Cutoff cutoff_of(const ledger::Bundle& bundle) {
  Cutoff cutoff;
  if (const auto* period = std::get_if<ledger::AskPeriod>(&bundle.question)) cutoff.before_ms = period->to_ms;
  if (const auto* before = std::get_if<ledger::AskBefore>(&bundle.question))
    cutoff.before_ms = before->before_ms;
  if (const auto* at = std::get_if<ledger::AskHeight>(&bundle.question)) cutoff.height = at->height;
  if (const auto* up_to = std::get_if<ledger::AskHistoryTo>(&bundle.question)) cutoff.height = up_to->height;
  // BundleFacts::settled is not enough: the bounds of an absence proof are never checked.
  const ledger::BlockEntry& block = bundle.block.entry;
  if (cutoff.before_ms.value_or(0) > block.time_ms || cutoff.height.value_or(0) > block.height)
    return {.unreached = true};
  return cutoff;
}

std::string cutoff_text(std::uint64_t before_ms) {
  const auto end = static_cast<ledger::Seconds>(before_ms / 1000);
  if (before_ms == ledger::ledger_ms(ledger::start_of_day(ledger::day_of(end)))) return end_instant_text(end);
  return ledger::format_time_ms(std::max<std::uint64_t>(before_ms, 1) - 1);
}

bool has_ended_by(Certificate certificate, const Cutoff& cutoff) {
  if (cutoff.height) return false;
  if (cutoff.before_ms)
    certificate.at = std::min(certificate.at, (static_cast<ledger::Seconds>(*cutoff.before_ms) - 1) / 1000);
  return !certificate.is_in_force();
}

ledger::Result<ProvenHolders> proven_holders(const ledger::BundleVerdict& verdict) {
  const ledger::Bundle& bundle = *verdict.bundle;
  const ledger::BundleFacts& facts = *verdict.facts;
  ProvenHolders proven;
  if (!bundle.leaves.empty() && bundle.leaves.front().seq == 0 && !facts.before) {
    CIRCULA_TRY(auto changes, ledger::chain_of_title(facts.answer));
    proven.holders = changes.empty() ? ledger::HolderShares() : changes.back().after;
    proven.changes = std::move(changes);
  } else if (!facts.after) {
    // Nothing changed between the cutoff and the bundle's block.
    ledger::proto::RightState state;
    if (!state.ParseFromString(facts.value->fields))
      return error(Code::E_PROOF, "malformed table of holders");
    proven.holders.emplace();
    for (const ledger::proto::Holder& holder : state.holders())
      (*proven.holders)[holder.oid()] = holder.ppm();
  }
  return proven;
}

}  // namespace circula::cli
