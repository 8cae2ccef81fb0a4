// GET /v1/reports/unsettled: the open contracts of the agreements that name a payee (docs/reference/api.md, "Reports").
//
// Invariants: 1. an agreement has as many rows as its counter @open has counted, in the reported version; 2. no row
// identifies the buyer, and only a contract that would pay the payee has details.
#include <boost/json/value_from.hpp>

#include "crypto/try.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/open_sales.h"
#include "node/api/parameters.h"
#include "node/api/views.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::Result;
using ledger::ShortId;
using ledger::SubjectKey;
using ledger::SubjectKind;

constexpr std::size_t kUnsettledMax = 10'000;  // versions of agreements, and contracts

ledger::Error too_many_unsettled() {
  return ledger::error(
      Code::E_LIMIT,
      UserMessage("the payee has more than {} agreement versions or open contracts, which cannot be listed",
                  kUnsettledMax));
}

using OpenContracts = std::map<ShortId, std::set<SubjectKey>>;  // by agreement

Result<OpenContracts> listed_contracts(const ledger::WriteBehind& rows, const std::string& payee) {
  OpenContracts listed;
  for (const SubjectKind kind : {SubjectKind::kAgreement, SubjectKind::kTerms}) {
    CIRCULA_TRY(const auto versions, views::related_places(rows, {payee, kind}, {}, kUnsettledMax + 1));
    if (versions.size() > kUnsettledMax) return too_many_unsettled();
    for (const views::RelatedPlace& version : versions) listed[ledger::first_id_in(version.key)];
  }
  std::size_t total = 0;
  for (auto& [agreement, contracts] : listed) {
    const views::RelatedList list{views::Name(agreement.text()), SubjectKind::kContract, true};
    CIRCULA_TRY(const auto places, views::related_places(rows, list, {}, kUnsettledMax + 1));
    if ((total += places.size()) > kUnsettledMax) return too_many_unsettled();
    for (const views::RelatedPlace& place : places) contracts.insert(place.key);
  }
  return listed;
}

// The views may lack contracts from the entry `first` on. Each of those has changed the counter.
Result<void> add_newest_contracts(const ledger::LogIndex& index, const SubjectKey& counter,
                                  std::uint64_t count, std::uint64_t first, std::set<SubjectKey>& contracts) {
  CIRCULA_TRY(const auto begin, index.history_size_at(counter, count, first));
  CIRCULA_TRY(const auto rows, index.history(counter, begin, count));
  for (const ledger::HistoryRow& row : rows) {
    CIRCULA_TRY(const auto entry, index.entry(row.log_index));
    if (!entry) continue;
    for (const ledger::proto::IndexedEffect& effect : entry->effects()) {
      if (ledger::kind_of(effect.subject()) == SubjectKind::kContract) contracts.insert(effect.subject());
    }
  }
  return {};
}

// A contract is open under every agreement of its cascade, but its share covers them all and so appears once.
json::object open_sale_view(const Backend& backend, const ledger::OpenSale& sale,
                            std::set<SubjectKey>& described) {
  json::object row{{"contract", display_id(backend, sale.key)}};
  if (sale.share_minor == 0 || !described.insert(sale.key).second) return row;
  const ledger::proto::ContractState& contract = sale.contract;
  const ShortId id = ledger::short_id(contract.product());
  const auto product = backend.subject(ledger::product_key(id));
  row["product"] = display_id(backend, product && *product ? ledger::product_key(id) : ledger::asset_key(id));
  row["seller"] = contract.seller();
  if (!contract.exchange().empty()) row["exchange"] = contract.exchange();
  row["accepted"] = sale.is_accepted;
  row["amount_minor"] = std::to_string(sale.amount_minor);
  row["share_minor"] = std::to_string(sale.share_minor);
  put_time(row, "since", ledger::ledger_ms(sale.since_s));
  row["actors"] = json::value_from(sale.actors);
  row["blocked"] = sale.is_blocked;
  return row;
}

Answer list_unsettled(Context& context, const Request& request) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  const std::string payee = request.query_value("payee").value_or(caller.oid());
  if (!caller.may_read({payee}) || !read<ledger::proto::OrgState>(backend, ledger::org_key(payee)))
    return Caller::not_party();
  const std::uint64_t followed_to = std::min(backend.final_checkpoint().size, backend.status().log_size);
  CIRCULA_TRY(auto held, context.followed.read());
  CIRCULA_TRY(auto listed, listed_contracts(held, payee));
  const ledger::SubjectReader state = backend.reader();  // at least as new as the views
  held.release();
  const std::uint64_t now_ms = backend.status().ledger_time_ms;
  json::array agreements;
  std::set<SubjectKey> described;
  for (auto& [id, contracts] : listed) {
    const SubjectKey key = ledger::counter_key(id, "@open", {}, ledger::IncomeOrigin::kPosted);
    CIRCULA_TRY(const auto counter, state(key));
    if (!counter) continue;
    CIRCULA_TRY(add_newest_contracts(backend.index(), key, counter->count(), followed_to, contracts));
    if (contracts.empty()) continue;
    CIRCULA_TRY(const auto sales, ledger::open_sales(backend.genesis(), state, now_ms, contracts, payee));
    if (sales.empty()) continue;
    json::array rows;
    for (const ledger::OpenSale& sale : sales) rows.push_back(open_sale_view(backend, sale, described));
    agreements.push_back({{"agreement", ledger::object_text(ledger::ObjectKind::kAgreement, id)},
                          {"currency", sales.front().contract.currency()},
                          {"counter_version", number_text(counter->count())},
                          {"contracts", std::move(rows)}});
  }
  json::object answer{{"payee", payee}, {"agreements", std::move(agreements)}};
  put_time(answer, "ledger_time", now_ms);
  return json_answer(answer);
}

}  // namespace

Routes unsettled_routes(const ContextPtr& context) {
  const Answering list = [context](const Request& request) { return list_unsettled(*context, request); };
  return {{Method::get,
           "/v1/reports/unsettled",
           Visibility::party,
           {"listUnsettled", "List the open contracts of the agreements that name a payee", "Unsettled"},
           queued(context, ReadQueue::kTasks, list),
           {{"payee", "the payee's oid (default: the caller's organisation)"}},
           {},
           {Code::E_NOT_PARTY, Code::E_LIMIT, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
