#include "services/portal/refund_requests.h"

#include <ranges>

#include "ledger/values/amount_text.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

Result<api::Response<api::ContractSubject>> read_contract(Site& site, const std::string& id) {
  return api::as<api::ContractSubject>(site.nodes.get_or_recent("/v1/subjects/contract/" + id));
}

Result<std::int64_t> net_price(const api::ContractSubject& contract, std::int64_t milestones) {
  std::int64_t sum = 0;
  for (const api::DealMilestonesItem& one : contract.deal().milestones() | std::views::take(milestones)) {
    CIRCULA_TRY(const std::int64_t net_minor, one.net_minor());
    sum += net_minor;
  }
  return sum;
}

}  // namespace

Result<RefundMessage> refund_message(const Call& call, const Thread& thread, std::int64_t amount_minor) {
  Error refusal = error(Code::E_STATE, "only a purchase order with a contract can be refunded");
  if (!thread.id.starts_with("or-")) return refusal;
  CIRCULA_TRY(const auto order,
              api::as<api::OrderSubject>(call.site.nodes.get_or_recent("/v1/subjects/order/" + thread.id)));
  if (order.fields().contract().empty()) return refusal;
  CIRCULA_TRY(const auto contract, read_contract(call.site, order.fields().contract()));
  const api::ContractState terms = contract.fields();
  if (thread.writer != terms.buyer() && thread.writer != terms.seller())
    return error(Code::E_ROLE, "only the buyer can request a refund, and only the seller can answer");
  RefundMessage refund{amount_minor,   contract.id(),   terms.buyer(),
                       terms.seller(), terms.product(), terms.currency()};
  for (std::int64_t n = 0; const api::DealMilestonesItem& one : contract.deal().milestones()) {
    ++n;
    if (!one.refundable()) continue;
    CIRCULA_TRY(const std::int64_t net_minor, one.net_minor());
    refund.refundable_minor += net_minor;
    refund.milestones = n;
  }
  CIRCULA_TRY(refund.net_minor, net_price(contract, refund.milestones));
  return refund;
}

Result<void> end_met_refund_requests(Site& site, const std::string& key) {
  std::map<std::string, RefundMessage> open;  // by thread
  CIRCULA_TRY(site.store.read([&](Sql& sql) -> Result<void> {
    for (auto row = sql.query("SELECT * FROM refund_requests WHERE thread = ?1 OR buyer = ?1 OR seller = ?1 "
                              "ORDER BY since_ms LIMIT 200",
                              key);
         row.executeStep();)
      open[text_in(row, "thread")] = {.contract = text_in(row, "contract"),
                                      .buyer = text_in(row, "buyer"),
                                      .milestones = number_in(row, "milestones"),
                                      .net_minor = number_in(row, "net_minor")};
    return {};
  }));
  for (const auto& [thread, request] : open) {
    const auto contract = read_contract(site, request.contract);
    // A contract that the portal can no longer read must not hide the other tasks.
    if (!contract &&
        (contract.error().code == Code::E_NOT_PARTY || contract.error().code == Code::E_NOT_FOUND))
      continue;
    if (!contract) return contract.error();
    CIRCULA_TRY(const std::int64_t net_minor, net_price(*contract, request.milestones));
    if (net_minor >= request.net_minor) continue;
    CIRCULA_TRY(site.store.write([&](Sql& sql) -> Result<void> {
      if (sql.run("DELETE FROM refund_requests WHERE thread = ? AND net_minor = ?", thread,
                  request.net_minor) != 0)
        notify(sql, request.buyer, lower_price_notice(thread));
      return {};
    }));
  }
  return {};
}

Result<void> store_refund_message(Sql& sql, const Thread& thread, std::int64_t seq,
                                  const RefundMessage& refund) {
  sql.run("INSERT INTO refund_amounts VALUES (?, ?, ?)", thread.id, seq, refund.amount_minor);
  if (thread.writer != refund.buyer) {
    const int changed = refund.amount_minor == 0
                            ? sql.run("DELETE FROM refund_requests WHERE thread = ?", thread.id)
                            : sql.run("UPDATE refund_requests SET agreed_minor = ? WHERE thread = ?",
                                      refund.amount_minor, thread.id);
    if (changed != 0) return {};
    return error(Code::E_STATE, "the buyer has no open request for a refund", "refund_minor");
  }
  if (refund.amount_minor == 0 || refund.amount_minor > refund.refundable_minor)
    return error(Code::E_REQUEST,
                 UserMessage("the amount must be above 0, and only {} is refundable",
                             ledger::amount_text(refund.refundable_minor, refund.currency)),
                 "refund_minor");
  sql.run("INSERT OR REPLACE INTO refund_requests VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, NULL)", thread.id,
          seq, now_ms(), refund.contract, refund.buyer, refund.seller, refund.product, refund.currency,
          refund.amount_minor, refund.milestones, refund.net_minor);
  return {};
}

}  // namespace circula::cli::portal
