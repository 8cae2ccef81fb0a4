#include "services/portal/threads.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "ledger/market/order.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "services/portal/applications.h"
#include "services/portal/audience.h"
#include "services/portal/notices.h"
#include "services/portal/refund_requests.h"
#include "services/portal/uploads.h"

namespace circula::cli::portal {
namespace {

namespace json = boost::json;

constexpr std::size_t kMessageBytesMax = 4000;
constexpr std::int64_t kMinuteMs = 60'000;

struct ThreadKind {
  std::string_view prefix, subject;
  bool is_with_organisation = false, is_enquiry = false;
  bool needs_pass = false;  // often, so a refusal does not mean that the caller has lost access
};
constexpr ThreadKind kThreadKinds[] = {{"or-", "order"},
                                       {"ct-", "contract"},
                                       {"dp-", "dispute"},
                                       {"sh-", "share", false, false, true},
                                       {"tr-", "title_request", false, false, true},
                                       {"as-", "asset", true},
                                       {"pd-", "product", true},
                                       {"ls-", "listing", true, true},
                                       {"en-", "catalogue", true, true}};

struct Message {
  std::string nonce, text;
  std::optional<std::string> document = {};
  std::optional<std::int64_t> offer_minor = {}, accepts = {};
  std::optional<RefundMessage> refund = {};
};

Result<Thread> application_thread(const Call& call, const std::string& id) {
  CIRCULA_TRY(const auto application, readable_application(call, id));
  const bool is_applicant = call.caller.key == id;
  const bool can_write = is_applicant ? call.caller.registered_for.empty() || call.caller.can_write
                                      : call.caller.can_write && call.caller.oid == application.reviewer;
  const std::string& party = is_applicant ? id : call.caller.oid;
  return Thread{id, {id, application.reviewer}, can_write ? party : "", party};
}

// A request for data that is not listed concerns no object, so only its author and the operator are parties.
Result<Thread> request_thread(const Call& call, const std::string& id, const std::string& author) {
  const std::string& oid = call.caller.oid;
  if (oid != author && oid != call.site.oid)
    return error(Code::E_NOT_PARTY, "only its author and the portal's operator can read a request for data");
  const bool can_write = call.caller.can_write && !call.caller.is_suspended;
  return Thread{id, {author, call.site.oid}, can_write ? oid : "", oid, author};
}

// The last offer, unless it has been accepted.
std::optional<json::object> open_offer(Sql& sql, const Thread& thread) {
  auto row = sql.query(
      "SELECT * FROM messages WHERE thread = ? AND (offer_minor NOT NULL OR accepts NOT NULL) ORDER BY seq "
      "DESC LIMIT 1",
      thread.id);
  if (!row.executeStep() || row.isColumnNull("offer_minor") || thread.hidden.contains(number_in(row, "seq")))
    return std::nullopt;
  return json::object{{"seq", number_in(row, "seq")},
                      {"from", text_in(row, "sender")},
                      {"total_minor", text_in(row, "offer_minor")}};
}

json::object message_view(Sql& sql, const SQLite::Statement& row, const Thread& thread) {
  const std::string sender = text_in(row, "sender");
  json::object view{{"seq", number_in(row, "seq")},
                    {"from", sender == thread.id ? "" : sender},
                    {"text", text_in(row, "text")}};
  put_time(view, "time", number_in(row, "time_ms"));
  if (row.isColumnNull("text")) view["erased"] = true;
  if (const std::string digest = text_in(row, "document"); !digest.empty() && !row.isColumnNull("text"))
    view["document"] = document_view(sql, digest, find_upload(sql, digest, sender));
  if (!row.isColumnNull("offer_minor")) view["offer_minor"] = text_in(row, "offer_minor");
  if (!row.isColumnNull("accepts")) view["accepts"] = number_in(row, "accepts");
  if (!row.isColumnNull("amount_minor")) view["refund_minor"] = text_in(row, "amount_minor");
  return view;
}

json::object thread_view(Sql& sql, const Thread& thread) {
  json::array parties, messages;
  for (const std::string& party : thread.parties) {
    if (party != thread.id) parties.emplace_back(party);
  }
  for (auto row = sql.query("SELECT * FROM messages LEFT JOIN refund_amounts USING (thread, seq) WHERE "
                            "thread = ? ORDER BY seq",
                            thread.id);
       row.executeStep();) {
    if (!thread.hidden.contains(number_in(row, "seq"))) messages.push_back(message_view(sql, row, thread));
  }
  const bool can_write = !thread.writer.empty() && (!messages.empty() || !thread.hidden.empty() ||
                                                    thread.opener.empty() || thread.opener == thread.writer);
  json::object view{{"id", thread.id},
                    {"parties", std::move(parties)},
                    {"can_write", can_write},
                    {"messages", std::move(messages)}};
  if (auto offer = open_offer(sql, thread)) view["offer"] = std::move(*offer);
  auto agreed = sql.query(
      "SELECT offer.* FROM messages reply JOIN messages offer ON offer.thread = reply.thread AND offer.seq = "
      "reply.accepts "
      "WHERE reply.thread = ? ORDER BY reply.seq DESC LIMIT 1",
      thread.id);
  if (agreed.executeStep() && !agreed.isColumnNull("offer_minor") &&
      !thread.hidden.contains(number_in(agreed, "seq")))
    view["agreed"] = {{"seq", number_in(agreed, "seq")},
                      {"from", text_in(agreed, "sender")},
                      {"total_minor", text_in(agreed, "offer_minor")}};
  auto request = sql.query("SELECT * FROM refund_requests WHERE thread = ?", thread.id);
  if (request.executeStep() && !thread.hidden.contains(number_in(request, "seq"))) {
    json::object refund{{"seq", number_in(request, "seq")},
                        {"amount_minor", text_in(request, "amount_minor")}};
    if (!request.isColumnNull("agreed_minor")) refund["agreed_minor"] = text_in(request, "agreed_minor");
    view["refund"] = std::move(refund);
  }
  return view;
}

Result<Message> posted_message(const Call& call, const Thread& thread) {
  CIRCULA_TRY(const auto body,
              call.body({"nonce", "text", "document", "offer_minor", "accepts", "refund_minor"}));
  Message message{text_at(body, "nonce"), ""};
  CIRCULA_TRY(check_hex(message.nonce, 16, "nonce"));
  CIRCULA_TRY(message.text, text_of(body, "text", kMessageBytesMax, Text::kLines));
  if (member_of(body, "document") != nullptr) {
    message.document = text_at(body, "document");
    CIRCULA_TRY(check_hex(*message.document, 32, "document"));
  }
  CIRCULA_TRY(message.offer_minor, integer_of(body, "offer_minor", 1, ledger::kAmountMax));
  CIRCULA_TRY(message.accepts, integer_of(body, "accepts", 1, INT32_MAX));
  if (message.offer_minor && message.accepts)
    return error(Code::E_REQUEST, "a message can make an offer or accept one, but not both", "accepts");
  CIRCULA_TRY(const auto refund_minor, integer_of(body, "refund_minor", 0, ledger::kAmountMax));
  if (refund_minor) {
    CIRCULA_TRY(message.refund, refund_message(call, thread, *refund_minor));
    if (!message.text.empty() || (*refund_minor != 0 && thread.writer != message.refund->buyer))
      return message;
    return error(Code::E_REQUEST, "requesting or declining a refund requires a reason", "text");
  }
  if (message.text.empty() && !message.document && !message.offer_minor && !message.accepts)
    return error(Code::E_REQUEST, "the message is empty", "text");
  return message;
}

// Returns the buyer, if the caller is one of the two sides.
Result<std::string> check_negotiable(const Call& call, const Thread& thread) {
  Error refusal =
      error(Code::E_STATE, "a price can be negotiated only in a paid purchase order that has not ended");
  if (!thread.id.starts_with("or-")) return refusal;
  CIRCULA_TRY(const auto order, call.read<ledger::proto::OrderState>("order/" + thread.id));
  const bool is_open = order.status() == ledger::proto::ORDER_STATUS_OPEN;
  if (order.total_minor() == 0 || (!is_open && order.status() != ledger::proto::ORDER_STATUS_ACCEPTED &&
                                   order.status() != ledger::proto::ORDER_STATUS_CONTRACTED))
    return refusal;
  // Until one of them accepts the order, every holder of the right to operate is a seller.
  const bool is_seller = is_open ? thread.parties.contains(thread.writer) && thread.writer != order.exchange()
                                 : thread.writer == order.seller();
  if (thread.writer == order.buyer() || is_seller) return order.buyer();
  return error(Code::E_ROLE, "only the buyer and the seller can negotiate the price");
}

Result<void> check_message_limits(Sql& sql, const Thread& thread, bool is_first) {
  const auto recent = [&](std::int64_t window_ms, std::int64_t last_seq) {
    return sql.number("SELECT count(*) FROM messages WHERE sender = ? AND time_ms > ? AND seq <= ?",
                      thread.writer, now_ms() - window_ms, last_seq);
  };
  if (recent(kMinuteMs, INT64_MAX) >= 30)
    return exceeded("a sender can write at most 30 messages a minute", kMinuteMs);
  if (recent(kDayMs, INT64_MAX) >= 1000)
    return exceeded("a sender can write at most 1,000 messages a day", kHourMs);
  if (is_first && recent(kDayMs, 1) >= 50)
    return exceeded("a sender can start at most 50 threads a day", kHourMs);
  const std::int64_t most = thread.writer == thread.id ? 50 : 500;
  if (sql.number("SELECT count(*) FROM messages WHERE thread = ? AND sender = ?", thread.id, thread.writer) <
      most)
    return {};
  return error(Code::E_LIMIT, UserMessage("a sender can write at most {} messages in this thread", most));
}

Result<void> check_acceptable(Sql& sql, const Thread& thread, std::int64_t seq, const std::string& buyer) {
  const auto offer = open_offer(sql, thread);
  if (!offer || signed_at(*offer, "seq") != seq)
    return error(Code::E_STATE, "this offer has been accepted or replaced; reload the thread", "accepts");
  if ((text_at(*offer, "from") == buyer) == (thread.writer == buyer))
    return error(Code::E_STATE, "only the other side can accept an offer", "accepts");
  return {};
}

void announce_message(const Site& site, Sql& sql, const Thread& thread, std::int64_t seq,
                      std::set<std::string> audience, const std::optional<RefundMessage>& refund) {
  const auto has_written = [&](const std::string& party) {
    return sql.number("SELECT 1 FROM messages WHERE thread = ? AND sender = ?", thread.id, party) != 0;
  };
  // An exchange is a party to every deal, but follows only the threads that it has joined.
  if (site.is_exchange && thread.parties.size() > 2 && !thread.id.ends_with(site.oid) &&
      !has_written(site.oid))
    audience.erase(site.oid);
  for (const std::string& party : audience) {
    const bool is_own = party == thread.writer;
    sql.run(
        "INSERT INTO listed_threads VALUES (?1, ?2, ?3 - 1, ?4, ?5) ON CONFLICT DO UPDATE SET unread = "
        "unread + ?4, last_ms = ?5",
        party, thread.id, seq, !is_own, now_ms());
    if (is_own) continue;
    if (refund && party == refund->seller) {
      notify(sql, party, refund_request_notice(thread.id));
      continue;
    }
    // Anybody can start an enquiry or an application, so only its first unread message is announced until it has a reply.
    const bool is_unsolicited = party != thread.id &&
                                (thread.id.find('.') != std::string::npos || thread.writer == thread.id) &&
                                !has_written(party);
    if (!is_unsolicited ||
        sql.number("SELECT unread FROM listed_threads WHERE party = ? AND thread = ?", party, thread.id) == 1)
      notify(sql, party, message_notice(thread.id, party == thread.id));
  }
}

Result<void> add_message(const Site& site, Sql& sql, const Thread& thread, const Message& message,
                         const std::string& buyer) {
  const std::int64_t seq = sql.number("SELECT max(seq) FROM messages WHERE thread = ?", thread.id) + 1;
  if (seq == 1 && !thread.opener.empty() && thread.opener != thread.writer)
    return error(Code::E_ROLE, "only the enquiring organisation can start this thread");
  CIRCULA_TRY(check_message_limits(sql, thread, seq == 1));
  if (message.accepts) {
    CIRCULA_TRY(check_acceptable(sql, thread, *message.accepts, buyer));
  }
  if (message.document && !find_upload(sql, *message.document, thread.writer))
    return error(Code::E_NOT_FOUND, "upload the document before you attach it", "document");
  sql.run("INSERT INTO messages VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", thread.id, seq, thread.writer,
          message.nonce, now_ms(), message.text, message.document, message.offer_minor, message.accepts);
  if (message.refund) {
    CIRCULA_TRY(store_refund_message(sql, thread, seq, *message.refund));
  }
  sql.run("DELETE FROM asked WHERE action = 'repair_connector' AND object = 'order/' || ? AND actor = ?",
          thread.id, thread.writer);
  if (thread.writer != thread.id) prolong_application(sql, thread.id);
  std::set<std::string> audience = thread.parties;
  audience.insert(thread.agents.begin(), thread.agents.end());
  store_audience(sql, thread.id, seq, audience);
  announce_message(site, sql, thread, seq, std::move(audience), message.refund);
  return {};
}

Answer post_message(const Call& call) {
  CIRCULA_TRY(const auto thread, readable_thread(call, call.request.params.at("id")));
  if (thread.writer.empty()) {
    CIRCULA_TRY(call.require(Need::kWriter));
    return error(Code::E_ROLE,
                 "only the parties can write in a thread, and a suspended one only about its deals");
  }
  CIRCULA_TRY(const auto message, posted_message(call, thread));
  std::string buyer;
  if (message.offer_minor || message.accepts) {
    CIRCULA_TRY(buyer, check_negotiable(call, thread));
  }
  CIRCULA_TRY(end_met_refund_requests(call.site, thread.id));
  std::uint64_t height = 0;
  if (thread.id.starts_with("as-") || thread.id.starts_with("pd-")) {
    CIRCULA_TRY(const auto clock, api::as<api::LedgerTime>(call.site.nodes.get_or_recent("/v1/clock")));
    height = clock.height();
  }
  return call.site.store.write([&](Sql& sql) -> Answer {
    if (sql.number("SELECT 1 FROM messages WHERE thread = ? AND sender = ? AND nonce = ?", thread.id,
                   thread.writer, message.nonce) == 0) {
      CIRCULA_TRY(add_message(call.site, sql, thread, message, buyer));
      if (height != 0) sql.run("INSERT OR REPLACE INTO requested_heights VALUES (?, ?)", thread.id, height);
    }
    return json_response(thread_view(sql, thread), 201);
  });
}

Answer get_thread(const Call& call) {
  CIRCULA_TRY(const auto thread, readable_thread(call, call.request.params.at("id")));
  CIRCULA_TRY(end_met_refund_requests(call.site, thread.id));
  return call.site.store.read([&](Sql& sql) -> Answer { return json_response(thread_view(sql, thread)); });
}

Answer mark_read(const Call& call) {
  CIRCULA_TRY(const auto thread, readable_thread(call, call.request.params.at("id")));
  if (thread.writer.empty()) {
    CIRCULA_TRY(call.require(Need::kWriter));
  }
  CIRCULA_TRY(const auto body, call.body({"seq"}));
  CIRCULA_TRY(const auto seq, integer_of(body, "seq", 0, INT32_MAX));
  if (!seq) return error(Code::E_REQUEST, UserMessage("{} is required", "seq"), "seq");
  return call.site.store.write([&](Sql& sql) -> Answer {
    sql.run(
        "UPDATE listed_threads SET read_seq = min(?1, (SELECT max(seq) FROM messages WHERE thread = ?3)), "
        "unread = (SELECT count(*) FROM messages JOIN audiences USING (thread, seq) "
        "WHERE thread = ?3 AND seq > ?1 AND sender != ?2 AND instr(parties, ?2)) "
        "WHERE party = ?2 AND thread = ?3 AND read_seq < ?1",
        *seq, thread.reader, thread.id);
    return no_content();
  });
}

Answer list_threads(const Call& call) {
  const std::string about = call.request.query_value("about").value_or("");
  if (!about.empty() && !ledger::parse_object_name(about))
    return error(Code::E_REQUEST, "about must be the full id of an object", "about");
  return call.site.store.read([&](Sql& sql) -> Answer {
    json::array threads;
    for (auto row = sql.query("SELECT * FROM listed_threads WHERE party = ? AND thread GLOB ? ORDER BY "
                              "unread = 0, last_ms DESC LIMIT 200",
                              call.caller.oid, about + "*");
         row.executeStep();) {
      json::object view{{"id", text_in(row, "thread")}, {"unread", number_in(row, "unread")}};
      put_time(view, "last", number_in(row, "last_ms"));
      threads.push_back(std::move(view));
    }
    return json_response(
        {{"threads", std::move(threads)},
         {"unread", sql.number("SELECT sum(unread) FROM listed_threads WHERE party = ? AND thread GLOB ?",
                               call.caller.oid, about + "*")}});
  });
}

}  // namespace

Result<Thread> readable_thread(const Call& call, const std::string& id) {
  if (check_hex(id, 32, "id")) return application_thread(call, id);
  CIRCULA_TRY(call.require(Need::kMember));
  const std::size_t dot = id.find('.');
  const std::string object = id.substr(0, dot), with = dot == std::string::npos ? "" : id.substr(dot + 1);
  if (object == "request" && ledger::check_oid(with)) return request_thread(call, id, with);
  const auto* const kind =
      std::ranges::find(kThreadKinds, std::string_view(id).substr(0, 3), &ThreadKind::prefix);
  if (kind == std::end(kThreadKinds) || !ledger::parse_object_name(object) ||
      (kind->is_with_organisation ? !ledger::check_oid(with) : id != object))
    return error(Code::E_REQUEST, "this is not the id of a thread; see docs/reference/portal.md", "id");
  auto readers = call.readers(fmt::format("{}/{}", kind->subject, object), with, false);
  // Such as a seller after the order was cancelled, whose messages would otherwise stay unread for ever.
  if (!readers && readers.error().code == Code::E_NOT_PARTY && !kind->needs_pass) {
    CIRCULA_TRY(call.site.store.write([&](Sql& sql) -> Result<int> {
      return sql.run("DELETE FROM listed_threads WHERE party = ? AND thread = ?", call.caller.oid, id);
    }));
  }
  if (!readers) return readers.error();
  CIRCULA_TRY(auto hidden, hidden_messages(call, id, *readers));
  // A suspended member must still be able to answer in its deals and disputes.
  const bool can_write =
      readers->access == "party" && call.caller.can_write && (with.empty() || !call.caller.is_suspended);
  return Thread{id,
                std::move(readers->parties),
                can_write ? call.caller.oid : "",
                call.caller.oid,
                kind->is_enquiry ? with : "",
                std::move(readers->agents),
                std::move(hidden)};
}

std::vector<PortalRoute> thread_routes() {
  return {
      {node::Method::get, "/v1/threads", Need::kMember, &list_threads, {{"about", "the id of an object"}}},
      {node::Method::get, "/v1/threads/{id}", Need::kKey, &get_thread},
      {node::Method::post, "/v1/threads/{id}", Need::kKey, &post_message},
      {node::Method::post, "/v1/threads/{id}/read", Need::kKey, &mark_read}};
}

}  // namespace circula::cli::portal
