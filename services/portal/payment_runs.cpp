#include "services/portal/payment_runs.h"

#include <fmt/format.h>
#include <boost/algorithm/string.hpp>
#include <boost/json.hpp>

#include "ledger/money/funds.pb.h"
#include "ledger/values/object_id.h"
#include "services/common/closure_list.h"

namespace circula::cli::portal {
namespace {

constexpr std::size_t kRunPayoutsMax = 100;  // the node returns as many in one response

struct RunPayout {
  std::string id;
  bool is_bank = false;  // the caller; otherwise it is the payee
  ledger::proto::PayoutState state;
};

// Only the portal of a payout's exchange has its run, so that two portals cannot each accept it.
Result<std::vector<RunPayout>> callers_payouts(const Call& call, const std::set<std::string>& ids) {
  const auto is_id = [](const std::string& id) {
    return static_cast<bool>(ledger::parse_object_id(ledger::ObjectKind::kPayout, id));
  };
  if (ids.empty() || ids.size() > kRunPayoutsMax || !std::ranges::all_of(ids, is_id))
    return error(Code::E_REQUEST, UserMessage("payouts must list 1 to {} payout ids", kRunPayoutsMax),
                 "payouts");
  const auto answer = api::as<api::Subjects>(
      call.site.nodes.get(fmt::format("/v1/subjects?prefix=payout/&view=1&ids={}", fmt::join(ids, ","))));
  if (!answer) return ledger_unreachable();
  std::vector<RunPayout> payouts;
  for (const api::ListedSubject& subject : answer->subjects()) {
    CIRCULA_TRY(auto state, decode_subject<ledger::proto::PayoutState>(subject));
    const bool is_bank = subject.bank() == call.caller.oid;
    if (state.exchange() == call.site.oid && (is_bank || state.payee() == call.caller.oid))
      payouts.push_back({subject.id(), is_bank, std::move(state)});
  }
  if (payouts.size() != ids.size()) return not_party();
  if (call.caller.usage != "finance" && std::ranges::any_of(payouts, &RunPayout::is_bank))
    return error(Code::E_ROLE, "payment runs require a finance key of the settlement bank");
  return payouts;
}

bool may_be_in_lost_run(Sql& sql, const RunPayout& payout) {
  return sql.number("SELECT ? <= restored_s FROM lost_payment_runs", payout.state.ordered_at_s()) != 0;
}

Answer get_payment_runs(const Call& call) {
  std::set<std::string> ids;
  boost::split(ids, call.request.query_value("payouts").value_or(""), boost::is_any_of(","));
  CIRCULA_TRY(const auto payouts, callers_payouts(call, ids));
  return call.site.store.read([&](Sql& sql) -> Answer {
    boost::json::array views;
    for (const RunPayout& payout : payouts) {
      boost::json::object view{{"id", payout.id}, {"status", "none"}};
      if (auto row = sql.query("SELECT * FROM payment_runs WHERE payout = ?", payout.id); row.executeStep()) {
        view["status"] = "in_run";
        put_time(view, "run", number_in(row, "run_ms"));
        if (payout.is_bank) view["key"] = text_in(row, "public_key");
      } else if (may_be_in_lost_run(sql, payout)) {
        view["status"] = "unknown";
      }
      views.push_back(std::move(view));
    }
    return json_response({{"payouts", std::move(views)}});
  });
}

Result<void> check_runnable(Sql& sql, const RunPayout& payout, bool is_checked) {
  if (!payout.is_bank) return not_party();
  if (payout.state.status() != ledger::proto::PAYOUT_STATUS_ORDERED ||
      sql.number("SELECT 1 FROM payment_runs WHERE payout = ?", payout.id) != 0)
    return error(Code::E_STATE,
                 UserMessage("{} is already in a payment run, paid or returned; leave it out", payout.id),
                 "payouts");
  if (is_checked || !may_be_in_lost_run(sql, payout)) return {};
  return error(Code::E_STATE,
               UserMessage("{} may be in a payment run that a restore has lost; check with the bank that it "
                           "was not transferred",
                           payout.id),
               "checked");
}

Answer post_payment_run(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"payouts", "checked"}));
  std::set<std::string> ids;
  if (const boost::json::value* list = member_of(body, "payouts"); list != nullptr && list->is_array()) {
    for (const boost::json::value& id : list->get_array()) ids.insert(scalar_text(id));
  }
  CIRCULA_TRY(const auto payouts, callers_payouts(call, ids));
  const boost::json::value* checked = member_of(body, "checked");
  boost::json::object run{
      {"closed", kClosedRun}, {"payouts", boost::json::value_from(ids)}, {"key", call.caller.key}};
  CIRCULA_TRY(const auto run_ms, call.site.store.write([&](Sql& sql) -> Result<std::int64_t> {
    for (const RunPayout& payout : payouts) {
      CIRCULA_TRY(check_runnable(sql, payout, checked != nullptr && *checked == true));
    }
    // A run is identified by its time.
    const std::int64_t time_ms = std::max(now_ms(), sql.number("SELECT max(run_ms) + 1 FROM payment_runs"));
    run["run_ms"] = time_ms;
    store_payment_run(sql, run);
    return time_ms;
  }));
  CIRCULA_TRY(service::ClosureList(call.site.store.directory()).add(run));
  boost::json::object view;
  put_time(view, "run", run_ms);
  return json_response(view, 201);
}

}  // namespace

void store_payment_run(Sql& sql, const boost::json::object& run) {
  sql.run(
      "INSERT OR IGNORE INTO payment_runs SELECT value, ?1 ->> 'run_ms', ?1 ->> 'key' FROM json_each(?1, "
      "'$.payouts')",
      boost::json::serialize(run));
}

void note_lost_payment_runs(Sql& sql) {
  sql.run("UPDATE lost_payment_runs SET restored_s = ?", now_ms() / 1000);
}

std::vector<PortalRoute> payment_run_routes() {
  return {{node::Method::get,
           "/v1/payment-runs",
           Need::kMember,
           &get_payment_runs,
           {{"payouts", "comma-separated payout ids"}}},
          {node::Method::post, "/v1/payment-runs", Need::kWriter, &post_payment_run}};
}

}  // namespace circula::cli::portal
