#include "services/portal/visitor_enquiries.h"

#include <boost/json.hpp>

#include "client/text/document_text.h"
#include "crypto/encoding.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/values/object_id.h"
#include "node/runtime/clock.h"
#include "services/portal/devices.h"
#include "services/portal/mailed_codes.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kEnquiryLifetimeMs = 30 * kDayMs, kOpenEnquiriesMax = 100;

struct Addressee {
  std::string oid, product = {};
};

// The largest holder of the right to operate a listed product. Without a listing, the operator.
Result<Addressee> addressee_of(const Call& call, const std::string& listing) {
  if (listing.empty()) return Addressee{call.site.oid};
  if (!ledger::parse_object_id(ledger::ObjectKind::kListing, listing))
    return error(Code::E_REQUEST, "expected the full id of a listing", "listing");
  CIRCULA_TRY(const auto listed, call.read<ledger::proto::ListingState>("listing/" + listing));
  const std::string product =
      ledger::object_text(ledger::ObjectKind::kProduct, ledger::short_id(listed.product()));
  CIRCULA_TRY(const auto right, call.read<ledger::proto::RightState>("right/" + product + "/O"));
  const auto largest = std::ranges::max_element(right.holders(), {}, &ledger::proto::Holder::ppm);
  return Addressee{largest == right.holders().end() ? call.site.oid : largest->oid(), product};
}

Answer post_visitor_enquiry(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"device", "listing", "name", "text"}));
  CIRCULA_TRY(const auto device, hashed_secret(body, "device"));
  CIRCULA_TRY(const auto listing, text_of(body, "listing", 64, Text::kOptional));
  CIRCULA_TRY(const auto name, text_of(body, "name", 200));
  CIRCULA_TRY(const auto text, text_of(body, "text", 4000, Text::kLines));
  if (text.empty()) return error(Code::E_REQUEST, "the message is empty", "text");
  CIRCULA_TRY(const auto visitor, call.site.store.read([&](Sql& sql) -> Result<Confirmation> {
    const auto found = find_confirmation(sql, device);
    return found ? Result<Confirmation>(*found) : unconfirmed_address();
  }));
  CIRCULA_TRY(const auto to, addressee_of(call, listing));
  return call.site.store.write([&](Sql& sql) -> Answer {
    const std::int64_t open =
        sql.number("SELECT count(*) FROM visitor_enquiries WHERE recipient = ?", to.oid);
    if (open >= kOpenEnquiriesMax)
      return exceeded("too many enquiries await this recipient; contact the exchange", kHourMs);
    // One code pays for one enquiry, so the limits on codes also limit these.
    if (sql.run("DELETE FROM confirmations WHERE device = ?", device) == 0) return unconfirmed_address();
    CIRCULA_TRY(call.site.application_quota.take(mailbox_of(visitor.mail), node::mono_ms()));
    sql.run("INSERT INTO visitor_enquiries VALUES (?, ?, ?, ?, ?, ?, ?)",
            crypto::to_hex(crypto::random_fixed<crypto::ShortId>().view()), to.oid, to.product, now_ms(),
            visitor.mail, name, text);
    // Strangers must not flood a member's channels.
    if (open < 5)
      notify(sql, to.oid,
             {[] { return tr("To do: {}", word(output_language(), "task_actions", "answer_visitor")); },
              "#/tasks", true});
    return no_content();
  });
}

Answer get_visitor_enquiry(const Call& call) {
  return call.site.store.read([&](Sql& sql) -> Answer {
    auto row = sql.query("SELECT * FROM visitor_enquiries WHERE id = ? AND recipient = ?",
                         call.request.params.at("id"), call.caller.oid);
    if (!row.executeStep()) return not_party();
    boost::json::object view;
    for (const char* column : {"product", "mail", "name", "text"}) view[column] = text_in(row, column);
    put_time(view, "created", number_in(row, "created_ms"));
    return json_response(view);
  });
}

Answer close_visitor_enquiry(const Call& call) {
  return call.site.store.write([&](Sql& sql) -> Answer {
    if (sql.run("DELETE FROM visitor_enquiries WHERE id = ? AND recipient = ?", call.request.params.at("id"),
                call.caller.oid) == 0)
      return not_party();
    return no_content();
  });
}

}  // namespace

void forget_old_enquiries(Sql& sql) {
  sql.run("DELETE FROM visitor_enquiries WHERE created_ms < ?", now_ms() - kEnquiryLifetimeMs);
}

std::vector<PortalRoute> visitor_enquiry_routes() {
  return {{node::Method::post, "/v1/enquiries", Need::kNothing, &post_visitor_enquiry},
          {node::Method::get, "/v1/enquiries/{id}", Need::kMember, &get_visitor_enquiry},
          {node::Method::delete_, "/v1/enquiries/{id}", Need::kWriter, &close_visitor_enquiry}};
}

}  // namespace circula::cli::portal
