#include "services/portal/own_tasks.h"

#include <fmt/format.h>
#include <boost/algorithm/string/split.hpp>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/text/document_text.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/identity.h"
#include "ledger/trade/contract.pb.h"
#include "node/api/waits.h"
#include "services/portal/refund_requests.h"
#include "services/portal/task_notices.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kAskedTimeMs = 30 * kDayMs, kAskedMax = 100;
constexpr std::int64_t kDismissedTimeMs = 30 * kDayMs, kDismissedMax = 1000;
constexpr std::string_view kAskedActions[] = {"upload_document", "credit_transfer", "repair_connector",
                                              "upload_files", "import_products"};

struct OwnTask {
  std::string kind, id;
  ledger::Task task;
  boost::json::object fields = {};
  std::uint64_t height = 0;
};
using OwnTasks = std::vector<OwnTask>;

void add_applications(Sql& sql, const std::string& oid, OwnTasks& found) {
  for (auto row = sql.query(
           "SELECT id, created_ms, coalesce(form ->> '$.profile.name', form ->> '$.contact.name') AS name "
           "FROM applications WHERE status = 'pending' AND reviewer = ?",
           oid);
       row.executeStep();)
    found.push_back(
        {"application",
         text_in(row, "id"),
         {.action = "review_application", .actors = {oid}, .since_s = number_in(row, "created_ms") / 1000},
         {{"name", text_in(row, "name")}}});
}

void add_receipts(Sql& sql, const Site& site, const std::string& oid, OwnTasks& found) {
  for (auto row = sql.query(
           "SELECT record, oid, created_ms FROM lost_records WHERE answer = '' AND ? IN (oid, ?) LIMIT 1000",
           oid, site.oid);
       row.executeStep();)
    found.push_back({"lost_record",
                     text_in(row, "record"),
                     {.action = "answer_receipt",
                      .actors = {site.oid},
                      .since_s = number_in(row, "created_ms") / 1000,
                      .waiting = {text_in(row, "oid")}},
                     {{"by", text_in(row, "oid")}}});
}

void add_saved_sales(Sql& sql, const std::string& oid, OwnTasks& found) {
  // A task only views its action.
  static constexpr std::string_view kSteps[] = {"sell_product", "sell_assessment", "sell_listing"};
  for (const std::string_view action : kSteps) {
    for (auto row = sql.query("SELECT title, since_ms FROM saved_sales WHERE oid = ? AND action = ?", oid,
                              std::string(action));
         row.executeStep();)
      found.push_back({action == kSteps[0] ? "asset" : "product",
                       text_in(row, "title"),
                       {.action = action, .actors = {oid}, .since_s = number_in(row, "since_ms") / 1000}});
  }
}

void add_visitors(Sql& sql, const Site& site, const std::string& oid, OwnTasks& found) {
  for (auto row =
           sql.query("SELECT id, product, name, created_ms FROM visitor_enquiries WHERE recipient = ?", oid);
       row.executeStep();) {
    OwnTask one{"enquiry",
                text_in(row, "id"),
                {.action = "answer_visitor", .actors = {oid}, .since_s = number_in(row, "created_ms") / 1000},
                {{"name", text_in(row, "name")}, {"portal", site.oid}}};
    if (const std::string product = text_in(row, "product"); !product.empty())
      one.fields["product"] = product;
    found.push_back(std::move(one));
  }
}

// An enquiry waits until its first reply, and an offer until it is accepted or replaced. A request for an
// assessment has the `height` after which a report answers it.
void add_threads(Sql& sql, const Site& site, const std::string& oid, OwnTasks& found) {
  for (auto row = sql.query(
           "SELECT listed.thread, sender, time_ms, offer_minor, parties, height, seq = (SELECT count(*) FROM "
           "messages own "
           "WHERE own.thread = listed.thread AND own.sender = last.sender) AS is_unanswered "
           "FROM (SELECT * FROM listed_threads WHERE party = ? ORDER BY last_ms DESC LIMIT 200) listed "
           "JOIN messages last ON last.thread = listed.thread AND last.seq = (SELECT max(seq) FROM messages "
           "WHERE thread = listed.thread AND (thread NOT GLOB 'or-*' OR offer_minor NOT NULL OR accepts NOT "
           "NULL)) "
           "JOIN audiences USING (thread, seq) LEFT JOIN requested_heights USING (thread) WHERE text NOT "
           "NULL",
           oid);
       row.executeStep();) {
    const std::string id = text_in(row, "thread"), sender = text_in(row, "sender");
    const std::string object = id.substr(0, id.find('.'));
    OwnTask one{"thread",
                id,
                {.action = "", .since_s = number_in(row, "time_ms") / 1000, .waiting = {sender}},
                {{"by", sender}}};
    boost::split(one.task.actors, text_in(row, "parties"), [](char c) { return c == ','; });
    std::erase(one.task.actors, sender);
    if (one.task.actors.size() > 1) std::erase(one.task.actors, site.oid);
    if (object.starts_with("as-") || object.starts_with("pd-")) {
      const std::string assessor = id.substr(object.size() + 1);
      one.task.action = "assess";
      one.task.waiting = std::exchange(one.task.actors, {assessor});
      one.task.waiting.push_back(sender);
      std::erase(one.task.waiting, assessor);
      one.height = sender == assessor ? 0 : static_cast<std::uint64_t>(number_in(row, "height"));
      one.fields = {{"subject", object}, {"height", std::to_string(one.height)}};
    } else if (!row.isColumnNull("offer_minor")) {
      one.task.action = "answer_price";
      one.fields["amount_minor"] = text_in(row, "offer_minor");
    } else if (id.ends_with("." + sender) && number_in(row, "is_unanswered") != 0) {
      one.task.action = "answer_enquiry";
    } else {
      continue;
    }
    found.push_back(std::move(one));
  }
}

// Once the seller has agreed, only the buyer still waits: the other signers have tasks on the ledger.
void add_refund_requests(Sql& sql, const std::string& oid, OwnTasks& found) {
  for (auto row = sql.query(
           "SELECT * FROM refund_requests WHERE buyer = ?1 OR (seller = ?1 AND agreed_minor IS NULL) "
           "ORDER BY since_ms LIMIT 200",
           oid);
       row.executeStep();)
    found.push_back({"thread",
                     text_in(row, "thread"),
                     {.action = "answer_refund",
                      .actors = {text_in(row, "seller")},
                      .since_s = number_in(row, "since_ms") / 1000,
                      .waiting = {text_in(row, "buyer")}},
                     {{"by", text_in(row, "buyer")},
                      {"product", text_in(row, "product")},
                      {"currency", text_in(row, "currency")},
                      {"amount_minor", text_in(row, "amount_minor")}}});
}

// An upload ends the wait for a document, the change feed that for a deposit, and a reply that for a connector.
void add_asked(Sql& sql, const std::string& oid, OwnTasks& found) {
  for (auto row = sql.query("SELECT * FROM asked WHERE ?1 IN (asker, actor) AND "
                            "(since_ms > ?2 OR action = 'upload_files') AND NOT EXISTS "
                            "(SELECT 1 FROM uploads JOIN asked other "
                            "ON other.digest = uploads.digest AND other.actor = uploads.owner WHERE "
                            "other.digest = asked.digest AND other.object = asked.object) "
                            "ORDER BY since_ms LIMIT 1000",
                            oid, now_ms() - kAskedTimeMs);
       row.executeStep();) {
    const std::string object = text_in(row, "object"), asker = text_in(row, "asker");
    const auto* action = std::ranges::find(kAskedActions, text_in(row, "action"));
    if (action == std::end(kAskedActions)) continue;  // of a later release
    OwnTask one{"member",
                asker,
                {.action = *action,
                 .actors = {text_in(row, "actor")},
                 .since_s = number_in(row, "since_ms") / 1000,
                 .waiting = {asker}},
                {{"by", asker}}};
    if (const std::size_t slash = object.find('/'); slash != std::string::npos) {
      one.kind = object.substr(0, slash);
      one.id = object.substr(slash + 1);
    }
    found.push_back(std::move(one));
  }
}

Result<std::vector<std::string>> signers_of_document(const Call& call, const std::string& subject,
                                                     const std::string& digest) {
  CIRCULA_TRY(const auto readers, call.readers(subject, "", true));
  for (const api::ReadersDocumentsItem document : readers.documents) {
    if (document.digest() == digest && readers.access != "public") return document.signers();
  }
  return not_party();
}

// Only the buyer can tell whether a connector serves it, so its report starts the wait.
Result<ledger::proto::ContractState> contract_of_buyer(const Call& call, const std::string& subject) {
  if (!subject.starts_with("contract/") || !ledger::parse_object_name(subject.substr(subject.find('/') + 1)))
    return not_party();
  CIRCULA_TRY(call.readers(subject, "", false));
  CIRCULA_TRY(auto contract, call.read<ledger::proto::ContractState>(subject));
  if (contract.buyer() != call.caller.oid || contract.order().empty()) return not_party();
  return contract;
}

Answer ask_for_action(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"action", "of", "digest", "connector", "owner"}));
  CIRCULA_TRY(const auto action,
              choice_of(body, "action",
                        {"upload_document", "credit_transfer", "repair_connector", "import_products"}));
  std::string object, digest;
  std::vector<std::string> actors{call.site.oid};
  if (action == "upload_document") {
    CIRCULA_TRY(object, text_of(body, "of", 200));
    CIRCULA_TRY(digest, text_of(body, "digest", 64));
    CIRCULA_TRY(actors, signers_of_document(call, object, digest));
  } else if (action == "repair_connector") {
    CIRCULA_TRY(const auto subject, text_of(body, "of", 200));
    CIRCULA_TRY(const auto connector, text_of(body, "connector", 300));
    CIRCULA_TRY(const auto contract, contract_of_buyer(call, subject));
    object = "order/" + ledger::object_text(ledger::ObjectKind::kOrder, ledger::short_id(contract.order()));
    if (connector != call.site.config.hosting) actors = {contract.seller()};
  } else if (action == "import_products") {
    if (call.caller.oid != call.site.oid) return not_party();
    CIRCULA_TRY(const auto rows, text_of(body, "digest", 64));
    CIRCULA_TRY(check_hex(rows, 32, "digest"));
    CIRCULA_TRY(const auto owner, text_of(body, "owner", 200));
    CIRCULA_TRY(ledger::check_oid(owner, "owner"));
    object = "import/" + rows;
    actors = {owner};
  }
  std::erase(actors, call.caller.oid);
  return call.site.store.write([&](Sql& sql) -> Answer {
    sql.run("DELETE FROM asked WHERE asker = ? AND since_ms <= ?", call.caller.oid, now_ms() - kAskedTimeMs);
    if (sql.number("SELECT count(*) FROM asked WHERE asker = ?", call.caller.oid) >= kAskedMax)
      return error(Code::E_LIMIT,
                   UserMessage("an organisation can make at most {} such requests in 30 days", kAskedMax));
    for (const std::string& actor : actors) start_wait(sql, action, object, call.caller.oid, actor, digest);
    return json_response({}, 201);
  });
}

Answer dismiss_import(const Call& call, const boost::json::object& body) {
  CIRCULA_TRY(const auto rows, text_of(body, "import", 64));
  return call.site.store.write([&](Sql& sql) -> Answer {
    sql.run("DELETE FROM asked WHERE ? IN (asker, actor) AND object = ?", call.caller.oid, "import/" + rows);
    return json_response({}, 201);
  });
}

// A subscription can be renewed for 30 days, so older rows have no task left.
Answer dismiss_task(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"contract", "import"}));
  if (member_of(body, "import") != nullptr) return dismiss_import(call, body);
  CIRCULA_TRY(const auto contract, text_of(body, "contract", 64));
  CIRCULA_TRY(ledger::parse_object_id(ledger::ObjectKind::kContract, contract));
  return call.site.store.write([&](Sql& sql) -> Answer {
    const std::string& buyer = call.caller.oid;
    sql.run("DELETE FROM dismissed WHERE buyer = ? AND since_ms <= ?", buyer, now_ms() - kDismissedTimeMs);
    if (sql.number("SELECT count(*) FROM dismissed WHERE buyer = ?", buyer) >= kDismissedMax)
      return error(Code::E_LIMIT, UserMessage("an organisation can make at most {} such requests in 30 days",
                                              kDismissedMax));
    sql.run("INSERT OR REPLACE INTO dismissed VALUES (?, ?, ?)", buyer, contract, now_ms());
    return json_response({}, 201);
  });
}

// False once the purchase order has ended or has its contract.
Result<bool> add_order_facts(Site& site, OwnTask& offer) {
  const auto answer = site.nodes.get_or_recent("/v1/subjects/order/" + offer.id);
  const auto order = answer ? decode_subject<ledger::proto::OrderState>(*answer) : answer.error();
  if (!order) return order.error().code == Code::E_NOT_PARTY ? Result<bool>(false) : order.error();
  if (offer.task.waiting.front() != order->buyer()) offer.task.actors = {order->buyer()};
  offer.fields["currency"] = order->currency();
  offer.fields["product"] =
      ledger::object_text(ledger::ObjectKind::kProduct, ledger::short_id(order->product()));
  return order->status() <= ledger::proto::ORDER_STATUS_ACCEPTED;
}

// The height of an assessor's last report on each title, among its newest 1,000 that the operator may read. Nothing if the
// organisation is not an assessor.
using Reports = std::optional<std::map<std::string, std::uint64_t>>;

Result<Reports> reports_of(Site& site, const std::string& oid) {
  CIRCULA_TRY(const auto answer, site.nodes.get_or_recent("/v1/subjects/org/" + oid));
  CIRCULA_TRY(const auto member, decode_subject<ledger::proto::OrgState>(answer));
  if (!ledger::has_kind(member, ledger::proto::ORG_KIND_ASSESSOR)) return Reports();
  CIRCULA_TRY(const auto page, api::as<api::Related>(site.nodes.get_or_recent(
                                   "/v1/related?kind=attestation,filing&limit=1000&to=org/" + oid)));
  Reports heights(std::in_place);
  for (const api::RelatedSubject& one : page.subjects())
    heights->emplace(one.fields<api::AttestationState>().scope().subject(), one.last().height());
  return heights;
}

Result<bool> awaits_report(Site& site, const OwnTask& request, std::map<std::string, Reports>& known) {
  const std::string& assessor = request.task.actors.front();
  if (!known.contains(assessor)) {
    CIRCULA_TRY(known[assessor], reports_of(site, assessor));
  }
  Reports& reports = known[assessor];
  return reports && (*reports)[request.id.substr(0, request.id.find('.'))] <= request.height;
}

Result<OwnTasks> own_tasks_of(Site& site, const std::string& oid) {
  CIRCULA_TRY(end_met_refund_requests(site, oid));
  OwnTasks found, open;
  CIRCULA_TRY(site.store.read([&](Sql& sql) -> Result<void> {
    add_applications(sql, oid, found);
    add_receipts(sql, site, oid, found);
    add_asked(sql, oid, found);
    add_saved_sales(sql, oid, found);
    add_visitors(sql, site, oid, found);
    add_refund_requests(sql, oid, found);
    add_threads(sql, site, oid, found);
    return {};
  }));
  std::map<std::string, Reports> reports;
  for (OwnTask& one : found) {
    CIRCULA_TRY(const bool is_open, one.task.action == "answer_price" ? add_order_facts(site, one)
                                    : one.task.action == "assess"     ? awaits_report(site, one, reports)
                                                                      : Result<bool>(true));
    if (is_open) open.push_back(std::move(one));
  }
  return open;
}

Answer list_own_tasks(const Call& call) {
  CIRCULA_TRY(const auto found, own_tasks_of(call.site, call.caller.oid));
  boost::json::array subjects;
  for (const OwnTask& one : found) {
    const auto task = node::api::task_view(one.task, one.fields, static_cast<std::uint64_t>(now_ms()));
    subjects.push_back(boost::json::object{{"subject", one.kind + "/" + one.id},
                                           {"kind", one.kind},
                                           {"id", one.id},
                                           {"fields", one.fields},
                                           {"tasks", boost::json::array{task}}});
  }
  boost::json::object answer{{"subjects", std::move(subjects)}};
  CIRCULA_TRY(call.site.store.read([&](Sql& sql) -> Result<void> {
    answer["dismissed"] =
        boost::json::value_from(sql.texts("SELECT contract FROM dismissed WHERE buyer = ?", call.caller.oid));
    return {};
  }));
  put_time(answer, "time", now_ms());
  return json_response(answer);
}

}  // namespace

void start_wait(Sql& sql, const std::string& action, const std::string& object, const std::string& asker,
                const std::string& actor, const std::string& digest) {
  const auto text = [&] { return tr("To do: {}", word(output_language(), "task_actions", action)); };
  if (sql.run("INSERT OR IGNORE INTO asked VALUES (?, ?, ?, ?, ?, ?)", action, object, digest, asker, actor,
              now_ms()) != 0)
    notify(sql, actor, {text, "#/tasks", action != "repair_connector" && action != "upload_files"});
}

Result<void> announce_late_tasks(Site& site, const std::string& oid) {
  CIRCULA_TRY(const auto found, own_tasks_of(site, oid));
  for (const OwnTask& one : found) {
    const ledger::Task& task = one.task;
    const bool is_actor = std::ranges::contains(task.actors, oid);
    if (!is_actor && !std::ranges::contains(task.waiting, oid)) continue;
    const auto view = node::api::task_view(task, one.fields, static_cast<std::uint64_t>(now_ms()));
    if (!api::Task(view).late()) continue;
    const auto text = [&] {
      return late_text(word(output_language(), "task_actions", task.action), task.action, is_actor) +
             (task.action == "assess" ? "\n" + tr("Ignore this if a confidential report has been filed, "
                                                  "which the portal may not see.")
                                      : "");
    };
    CIRCULA_TRY(site.store.write([&](Sql& sql) -> Result<void> {
      if (is_first_announcement(sql, fmt::format("late/{}/{}/{}/{}", oid, task.action, one.id, task.since_s)))
        notify(sql, oid, {text, "#/tasks"});
      return {};
    }));
  }
  return {};
}

std::vector<PortalRoute> own_task_routes() {
  return {{node::Method::get, "/v1/tasks", Need::kMember, &list_own_tasks},
          {node::Method::post, "/v1/tasks", Need::kWriter, &ask_for_action},
          {node::Method::post, "/v1/dismissals", Need::kWriter, &dismiss_task}};
}

}  // namespace circula::cli::portal
