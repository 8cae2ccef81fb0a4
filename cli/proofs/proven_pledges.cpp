#include "cli/proofs/proven_pledges.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/title_text.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/assets/rights.h"
#include "ledger/format/json_view.h"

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

ledger::Result<ledger::proto::PledgedState> pledges_after(const ledger::HistoryRow& event) {
  CIRCULA_TRY(const auto effect, ledger::decode_effect(event.effect));
  return parse_pledges(effect.fields);
}

}  // namespace

ledger::Result<ledger::proto::PledgedState> proven_pledges(const ledger::BundleFacts& facts) {
  if (facts.value && !facts.after) return parse_pledges(facts.value->fields);
  if (!facts.answer.empty()) return pledges_after(facts.answer.back());
  if (facts.before) return pledges_after(*facts.before);
  return ledger::proto::PledgedState();
}

std::string add_pledges(const ledger::proto::PledgedState& listed, const NameOf& name_of,
                        boost::json::object& answer) {
  std::string text = listed.pledges().empty() ? tr("No shares are pledged.\n") : "";
  boost::json::array& pledges = answer["pledges"].emplace_array();
  for (const ledger::proto::PledgedShare& share : listed.pledges()) {
    pledges.push_back(ledger::json_view(share));
    text += tr("  {}  PLEDGED: {} of right {}, by {} to {}\n",
               ledger::object_text(ledger::ObjectKind::kPledge, ledger::short_id(share.pledge())),
               share_text(share.ppm()), std::string(1, ledger::right_letter(share.right())),
               name_of(share.holder()), name_of(share.lender()));
  }
  return text;
}

}  // namespace circula::cli
