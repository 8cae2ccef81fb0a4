#include "cli/statements/unsettled_sales.h"

#include "client/nodes/responses.h"
#include "client/proofs/proven_fields.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "ledger/agreements/agreement.pb.h"

namespace circula::cli {
namespace {

constexpr std::size_t kCountProofsMax = 100;

// False if there is no proof of the counter's reported version, for example because a sale has changed it since.
Result<bool> is_count_proven(NodeClient& client, api::UnsettledAgreement listed,
                             const crypto::Policy& policy) {
  CIRCULA_TRY(const auto id, ledger::parse_object_id(ledger::ObjectKind::kAgreement, listed.agreement()));
  const auto answer =
      proven_answer(client, ledger::counter_key(id, "@open", {}, ledger::IncomeOrigin::kPosted),
                    ledger::AskState{}, policy);
  if (!answer) return answer.error().code == Code::E_PROOF ? Result<bool>(answer.error()) : false;
  if (!answer->facts.value || answer->facts.value->count != listed.counter_version()) return false;
  CIRCULA_TRY(const auto counter, connector::fields_in<ledger::proto::CounterState>(*answer));
  std::set<std::string> contracts;
  for (const auto& row : listed.contracts()) contracts.insert(row.contract());
  if (std::cmp_equal(contracts.size(), counter->value())) return true;
  return error(
      Code::E_PROOF,
      UserMessage("the node lists {} open contracts of the agreement {}, but {} are proven; use another node",
                  contracts.size(), listed.agreement(), counter->value()));
}

Result<std::string> unsettled_line(Names& names, api::OpenSale sale, const std::string& currency,
                                   std::uint64_t now_ms) {
  CIRCULA_TRY(const auto amount_minor, sale.amount_minor());
  CIRCULA_TRY(const auto share_minor, sale.share_minor());
  std::vector<std::string> actors;
  for (const auto& actor : sale.actors())
    actors.push_back(shown_sentence(names.described(actor == "seller" ? sale.seller() : sale.exchange())));
  const std::uint64_t days =
      (now_ms - std::min(now_ms, sale.since_ms())) / ledger::ledger_ms(ledger::kSecondsPerDay);
  return tr("  {} {}: about {} of {}, accepted on {} (days waiting: {})\n",
            code_text(short_id(sale.contract())), shown_sentence(names.titled(sale.product())),
            amount_text(share_minor, currency), amount_text(amount_minor, currency),
            day_text(sale.since_ms()), days) +
         (sale.blocked() ? tr("    Settlement is blocked, for example by a dispute or a freeze.\n")
                         : tr("    To be settled by {}.\n", enumerated(actors)));
}

}  // namespace

Result<UnsettledSales> unsettled_sales(Names& names, const std::string& payee, const crypto::Policy* policy) {
  const auto listed = api::as<api::Unsettled>(names.client().get("/v1/reports/unsettled?payee=" + payee));
  if (!listed)
    return UnsettledSales{
        {}, tr("The node did not list the unsettled sales (unverified): {}\n", listed.error().detail)};
  std::set<std::string> open, proven;
  std::size_t proofs = 0;
  std::string lines;
  for (const api::UnsettledAgreement& agreement : listed->agreements()) {
    bool is_proven = false;
    if (policy != nullptr && ++proofs <= kCountProofsMax) {
      CIRCULA_TRY(is_proven, is_count_proven(names.client(), agreement, *policy));
    }
    for (const api::OpenSale& sale : agreement.contracts()) {
      open.insert(sale.contract());
      if (is_proven) proven.insert(sale.contract());
      if (!sale.accepted()) continue;
      CIRCULA_TRY(const auto line,
                  unsettled_line(names, sale, agreement.currency(), listed->ledger_time_ms()));
      lines += line;
    }
  }
  if (open.empty()) return UnsettledSales{listed->json(), {}};
  return UnsettledSales{
      listed->json(),
      tr("Sales of any period that are accepted but not settled; amounts and statuses are unverified:\n") +
          (lines.empty() ? "  " + term_text("none") + "\n" : lines) +
          tr("  Open contracts, including those not yet accepted: {}. Confirmed by a proven count: {}.\n",
             open.size(), proven.size())};
}

}  // namespace circula::cli
