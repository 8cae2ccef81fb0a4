#include "cli/statements/account_lines.h"

#include <boost/json.hpp>
#include <limits>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/json_field.h"
#include "ledger/proof/statement.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::ObjectKind;

// "hold/ct-…/1", "payout/po-…", "deposit/de-…" and "event/ev-…" of their keys; accounts as they are.
std::string counter_text(const std::string& key) {
  constexpr std::size_t kHexCharacters = 2 * ledger::ObjectId::kSize;
  for (const auto& [prefix, kind] : {std::pair(std::string("hold/"), ObjectKind::kContract),
                                     std::pair(std::string("payout/"), ObjectKind::kPayout),
                                     std::pair(std::string("cycle/"), ObjectKind::kCycle),
                                     std::pair(std::string("deposit/"), ObjectKind::kDeposit),
                                     std::pair(std::string("seizure/"), ObjectKind::kSeizure),
                                     std::pair(std::string("waiver/"), ObjectKind::kWaiver),
                                     std::pair(std::string("event/"), ObjectKind::kEvent)}) {
    if (!key.starts_with(prefix)) continue;
    const auto id = crypto::fixed_from_hex<ledger::ObjectId>(key.substr(prefix.size(), kHexCharacters));
    if (id) return prefix + ledger::object_text(kind, *id) + key.substr(prefix.size() + kHexCharacters);
  }
  return key;
}

}  // namespace

Result<boost::json::array> account_lines(std::span<const ledger::StatementRow> rows,
                                         const StatementSheet& sheet) {
  CIRCULA_TRY(auto made, ledger::make_account_statement(rows, 0, std::numeric_limits<std::uint64_t>::max()));
  boost::json::array lines;
  for (const ledger::StatementEntry<proto::Posted>& entry : made.entries) {
    const auto* cause = proto::MoneyCause_descriptor()->FindValueByNumber(entry.booked.cause());
    for (const proto::PostingLine& line : entry.booked.lines()) {
      const SheetLine& told = sheet.lines[lines.size()];
      lines.push_back(boost::json::object{{"entry", std::to_string(entry.log_index)},
                                          {"seq", std::to_string(entry.seq)},
                                          {"posted", ledger::format_time_ms(entry.time_ms)},
                                          {"cause", cause == nullptr ? "unknown" : ledger::enum_text(*cause)},
                                          {"reference", told.reference},
                                          {"counter", counter_text(line.counter())},
                                          {"amount_minor", std::to_string(line.amount_minor())},
                                          {"balance_minor", std::to_string(told.balance_minor)}});
    }
  }
  return lines;
}

}  // namespace circula::cli
