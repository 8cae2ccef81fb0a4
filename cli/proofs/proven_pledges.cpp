#include "cli/proofs/proven_pledges.h"

#include <algorithm>

#include "crypto/try.h"

namespace circula::cli {
namespace {

ledger::Result<ledger::proto::PledgedState> parse_pledges(const std::string& fields) {
  const auto is_valid = [](const ledger::proto::PledgedShare& share) {
    return share.pledge().size() == ledger::ShortId::kSize &&
           share.right() != ledger::proto::RIGHT_KIND_UNSPECIFIED &&
           ledger::proto::RightKind_IsValid(share.right());
  };
  ledger::proto::PledgedState listed;
  if (listed.ParseFromString(fields) && std::ranges::all_of(listed.pledges(), is_valid)) return listed;
  return ledger::error(ledger::Code::E_PROOF, "malformed list of pledges");
}

}  // namespace

ledger::Result<ledger::proto::PledgedState> pledges_after(const ledger::HistoryRow& event) {
  CIRCULA_TRY(const auto effect, ledger::decode_effect(event.effect));
  return parse_pledges(effect.fields);
}

ledger::Result<ledger::proto::PledgedState> proven_pledges(const ledger::BundleFacts& facts) {
  if (facts.value && !facts.after) return parse_pledges(facts.value->fields);
  if (!facts.answer.empty()) return pledges_after(facts.answer.back());
  if (facts.before) return pledges_after(*facts.before);
  return ledger::proto::PledgedState();
}

}  // namespace circula::cli
