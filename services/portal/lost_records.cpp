#include "services/portal/lost_records.h"

#include <boost/json.hpp>

#include "client/nodes/subjects.h"
#include "client/proofs/current_voters.h"
#include "crypto/encoding.h"
#include "ledger/format/json_text.h"
#include "ledger/members/identity.pb.h"
#include "services/portal/accounts.h"
#include "services/portal/notices.h"
#include "services/portal/uploads.h"

namespace circula::cli::portal {
namespace {

constexpr std::size_t kReceiptBytesMax = 262'144;
constexpr std::size_t kReceiptValuesMax = 10'000;

// The voters may have changed at the restart.
Result<ledger::ReceiptVerdict> genuine_receipt(NodeClient& client, std::string_view text) {
  const auto home = client.context().home();
  const auto path = client.context().policy_path();
  const auto history = home && path ? fetch_voter_history(client, *home, *path, "") : ledger_unreachable();
  if (!history) return ledger_unreachable();
  ledger::ReceiptVerdict verdict;
  for (const auto& voters : history->proven.voters) {
    verdict = ledger::verify_receipt(text, history->policy_of(voters, {}));
    if (verdict.fault != Code::E_TRUST) break;
  }
  if (verdict.good()) return verdict;
  return error(Code::E_REQUEST, UserMessage("this is not a valid receipt of this ledger: {}",
                                            verdict.result().error().detail));
}

// A record that was submitted again is not lost either.
Result<bool> is_lost(Nodes& nodes, const std::string& record) {
  const auto status = nodes.get("/v1/records/" + record + "/status");
  if (!status) return ledger_unreachable();
  return api::RecordStatus(*status).status() == "unknown";
}

Answer hand_in(const Call& call) {
  const std::string_view text = crypto::as_text(call.request.body);
  if (text.size() > kReceiptBytesMax)
    return error(Code::E_SIZE,
                 UserMessage("the body of this request can have at most {} bytes", kReceiptBytesMax));
  if (const auto parsed = ledger::parse_json(text, {}, kReceiptValuesMax); !parsed)
    return error(Code::E_REQUEST,
                 UserMessage("this is not a valid receipt of this ledger: {}", parsed.error().detail));
  NodeClient client = call.site.nodes.client();
  CIRCULA_TRY(const auto verdict, genuine_receipt(client, text));
  const std::string record = crypto::to_hex(verdict.entry->record_id.view());
  CIRCULA_TRY(const bool is_missing, is_lost(call.site.nodes, record));
  if (!is_missing) return error(Code::E_STATE, "the ledger still has this record, so nothing is lost");
  CIRCULA_TRY(check_space(call.site, text.size()));
  return call.site.store.write([&](Sql& sql) -> Answer {
    if (sql.run("INSERT OR IGNORE INTO lost_records VALUES (?, ?, ?, ?, ?, '', ?)", record, call.caller.oid,
                verdict.record->type(), verdict.record->created_at_ms(), now_ms(), text) != 0)
      notify(sql, call.site.oid,
             {[] { return tr("To do: settle a member's receipt for a lost record"); }, "#/losses"});
    return json_response({{"record", record}}, 201);
  });
}

Answer list_lost_records(const Call& call) {
  return call.site.store.read([&](Sql& sql) -> Answer {
    boost::json::array views;
    for (auto row = sql.query(
             "SELECT record, oid, type, signed_ms, created_ms, answer FROM lost_records WHERE ? IN (oid, ?) "
             "ORDER BY answer != '', created_ms LIMIT 1000",
             call.caller.oid, call.site.oid);
         row.executeStep();) {
      boost::json::object view{{"record", text_in(row, "record")},
                               {"oid", text_in(row, "oid")},
                               {"type", number_in(row, "type")},
                               {"answer", text_in(row, "answer")}};
      put_time(view, "signed", number_in(row, "signed_ms"));
      put_time(view, "created", number_in(row, "created_ms"));
      views.push_back(std::move(view));
    }
    return json_response({{"records", std::move(views)}});
  });
}

Answer download_receipt(const Call& call) {
  return call.site.store.read([&](Sql& sql) -> Answer {
    const auto receipts = sql.texts("SELECT receipt FROM lost_records WHERE record = ? AND ? IN (oid, ?)",
                                    call.request.params.at("record"), call.caller.oid, call.site.oid);
    if (receipts.empty()) return not_party();
    return node::Response::json(200, receipts.front());
  });
}

Answer answer_lost_record(const Call& call) {
  if (call.caller.oid != call.site.oid) return not_party();
  CIRCULA_TRY(const auto body, call.body({"answer"}));
  CIRCULA_TRY(const auto answer, text_of(body, "answer", 500));
  return call.site.store.write([&](Sql& sql) -> Answer {
    const auto members = sql.texts("UPDATE lost_records SET answer = ? WHERE record = ? RETURNING oid",
                                   answer, call.request.params.at("record"));
    if (members.empty()) return not_party();
    for (const std::string& oid : members)
      notify(sql, oid,
             {[] { return tr("The exchange has answered your receipt for a lost record"); }, "#/losses"});
    return no_content();
  });
}

Answer list_unknown_members(const Call& call) {
  if (call.caller.oid != call.site.oid) return not_party();
  NodeClient client = call.site.nodes.client();
  const auto members = list_subjects<ledger::proto::OrgState>(
      client, "/v1/subjects?prefix=org/&view=1&limit=1000", Amounts::kUnused);
  if (!members) return ledger_unreachable();
  return call.site.store.read([&](Sql& sql) -> Answer {
    boost::json::array unknown;
    for (const auto& [oid, state, view] : *members) {
      if (state.admitted_by() == call.site.oid && state.status() != ledger::proto::ORG_STATUS_EXITED &&
          !has_account(call.site.config, sql, oid))
        unknown.push_back(boost::json::object{
            {"oid", oid}, {"has_notices", sql.number("SELECT 1 FROM channels WHERE party = ?", oid) != 0}});
    }
    return json_response({{"members", std::move(unknown)}});
  });
}

}  // namespace

std::vector<PortalRoute> lost_record_routes() {
  return {{node::Method::post, "/v1/lost-records", Need::kWriter, &hand_in},
          {node::Method::get, "/v1/lost-records", Need::kMember, &list_lost_records},
          {node::Method::get, "/v1/lost-records/{record}", Need::kMember, &download_receipt},
          {node::Method::post, "/v1/lost-records/{record}", Need::kWriter, &answer_lost_record},
          {node::Method::get, "/v1/members-without-account", Need::kMember, &list_unknown_members}};
}

}  // namespace circula::cli::portal
