#include "cli/statements/statement_calls.h"

#include <fmt/core.h>
#include <boost/json.hpp>
#include <map>

#include "cli/summaries/summary.h"
#include "cli/summaries/telling.h"
#include "client/nodes/names.h"
#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/market/tariff.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/settlement.h"

namespace circula::cli {
namespace {

template <class Fields>
Result<Fields> effect_in_row(const ledger::StatementRow& row, std::uint16_t type) {
  CIRCULA_TRY(const auto bytes, ledger::fields_of_row(row, type));
  return ledger::parse_canonical<Fields>(crypto::as_bytes(bytes));
}

// The bill stays empty if the milestone has none.
Result<MeteredIncome> trace_to_bill(NodeClient& client, const ProvenRows& statement, const SheetLine& line,
                                    const crypto::Policy* policy) {
  const auto history_of = [&](const ledger::SubjectKey& key) {
    return proven_rows_as_of(statement, client, key, {}, policy);
  };
  CIRCULA_TRY(const auto event, ledger::parse_object_id(ledger::ObjectKind::kEvent, line.reference, {}));
  CIRCULA_TRY(const auto contract, ledger::parse_object_id(ledger::ObjectKind::kContract, line.contract, {}));
  CIRCULA_TRY(const auto history, history_of(ledger::event_key(event)));
  if (history.rows.empty()) return error(Code::E_PROOF, UserMessage("event {} has no sale", line.reference));
  CIRCULA_TRY(const auto sale,
              effect_in_row<ledger::proto::EventSettled>(history.rows.front(), ledger::kEffectEventSettled));
  CIRCULA_TRY(const auto bills, history_of(ledger::bill_key(contract, sale.milestone())));
  MeteredIncome income{
      line.reference, line.product, fmt::format("bill/{}/{}", line.contract, sale.milestone()), {}};
  if (bills.rows.empty()) return income;
  CIRCULA_TRY(income.bill, effect_in_row<ledger::proto::BillState>(bills.rows.back(), ledger::kEffectBilled));
  if (!income.bill.has_metered()) return income;
  const ledger::proto::BilledUsage& usage = income.bill.metered();
  if (usage.listing().size() != ledger::ShortId::kSize)
    return error(Code::E_PROOF, UserMessage("{} has no tariff", income.bill_key));
  CIRCULA_TRY(const auto tariffs,
              history_of(ledger::tariff_key(ledger::short_id(usage.listing()), usage.price_version())));
  if (tariffs.rows.empty()) return error(Code::E_PROOF, UserMessage("{} has no tariff", income.bill_key));
  CIRCULA_TRY(const auto state,
              effect_in_row<ledger::proto::TariffState>(tariffs.rows.back(), ledger::kEffectTariffSet));
  CIRCULA_TRY(ledger::check_tariff(state.tariff(), {}));
  income.tariff = state.tariff();
  return income;
}

std::int64_t price_by_tariff(const MeteredIncome& income) {
  return ledger::tariff_price(income.tariff, income.bill.metered().units());
}

std::string bill_basis_text(const MeteredIncome& income) {
  const ledger::proto::BillBasis basis = income.bill.priced_by();
  if (basis <= ledger::proto::BILL_BASIS_BUYER_COUNT && income.bill.amount_minor() < price_by_tariff(income))
    return tr("the month's budget");
  if (basis == ledger::proto::BILL_BASIS_SELLER_COUNT) return tr("the seller's count");
  if (basis == ledger::proto::BILL_BASIS_BUYER_COUNT) return tr("the buyer's count");
  return basis == ledger::proto::BILL_BASIS_RULING ? tr("a ruling") : tr("an agreed price");
}

}  // namespace

Result<std::vector<MeteredIncome>> metered_income(NodeClient& client, const ProvenStatement& statement,
                                                  const crypto::Policy* policy) {
  std::vector<MeteredIncome> events;
  std::map<std::string, std::size_t> positions;
  for (const SheetLine& line : statement.sheet.lines) {
    if (line.contract.empty() || line.exchange.empty()) continue;
    if (positions.try_emplace(line.reference, events.size()).second) {
      CIRCULA_TRY(auto traced, trace_to_bill(client, statement.proven, line, policy));
      events.push_back(std::move(traced));
    }
    events[positions[line.reference]].income_minor += line.amount_minor;
  }
  std::erase_if(events, [](const MeteredIncome& event) { return !event.bill.has_metered(); });
  return events;
}

boost::json::array metered_income_json(std::span<const MeteredIncome> events) {
  boost::json::array all;
  for (const MeteredIncome& one : events) {
    all.push_back(boost::json::object{{"event", one.event},
                                      {"income_minor", std::to_string(one.income_minor)},
                                      {"subject", one.bill_key},
                                      {"bill", ledger::json_view(one.bill)},
                                      {"tariff", ledger::json_view(one.tariff)},
                                      {"tariff_price_minor", std::to_string(price_by_tariff(one))}});
  }
  return all;
}

std::string metered_income_text(std::span<const MeteredIncome> events, const NameOf& name_of) {
  if (events.empty()) return tr("None of this income is from metered use.\n");
  std::string text;
  for (const MeteredIncome& one : events) {
    const ledger::proto::BilledUsage& usage = one.bill.metered();
    const std::string& currency = one.bill.currency();
    const std::string listing =
        ledger::object_text(ledger::ObjectKind::kListing, ledger::short_id(usage.listing()));
    text += "\n" + tr("Calls behind {}, {}\n", short_id(one.event), name_of(one.product));
    text += aligned_rows({
        {tr("Metered use"), tr("{} calls in {}", usage.units(), code_text(usage.month()))},
        {tr("Tariff"), fmt::format("tariff/{}/{}", short_id(listing), usage.price_version())},
        {tr("Price by the tariff"), amount_text(price_by_tariff(one), currency)},
        {tr("Bill"),
         tr("{}, based on {}", amount_text(one.bill.amount_minor(), currency), bill_basis_text(one))},
        {tr("Income"), amount_text(one.income_minor, currency)},
        {tr("Log digest"), crypto::to_hex(crypto::as_bytes(usage.log().digest()))},
    });
    text += "  " + summary_phrase("tariff", ledger::json_view(one.tariff), {}, currency) + "\n";
  }
  return text;
}

}  // namespace circula::cli
