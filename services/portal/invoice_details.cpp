#include "services/portal/invoice_details.h"

#include <re2/re2.h>
#include <boost/json.hpp>

#include "ledger/members/identity.pb.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"
#include "services/portal/accounts.h"

namespace circula::cli::portal {
namespace {

// The registered name and credit code, until the organisation stores others.
Answer invoice_details_of(const Call& call, const std::string& oid) {
  CIRCULA_TRY(const auto stored, call.site.store.read([&](Sql& sql) -> Result<std::vector<std::string>> {
    return sql.texts("SELECT details FROM invoice_details WHERE oid = ?", oid);
  }));
  if (!stored.empty()) return node::Response::json(200, stored.front());
  CIRCULA_TRY(const auto organisation, call.read<ledger::proto::OrgState>("org/" + oid));
  return json_response(
      {{"name", organisation.profile().name()}, {"taxpayer_number", oid}, {"kind", "ordinary"}});
}

Answer get_invoice_details(const Call& call) {
  const std::string& reader = call.caller.oid;
  const auto contract = call.request.query_value("contract");
  if (!contract) return invoice_details_of(call, reader);
  if (!ledger::parse_object_id(ledger::ObjectKind::kContract, *contract)) return not_party();
  CIRCULA_TRY(const auto deal, call.read<ledger::proto::ContractState>("contract/" + *contract));
  if (reader != deal.seller() && reader != deal.buyer() && reader != deal.exchange()) return not_party();
  return invoice_details_of(call, deal.buyer());
}

Answer post_invoice_details(const Call& call) {
  CIRCULA_TRY(refuse_device_key(call));
  CIRCULA_TRY(const auto body,
              call.body({"name", "taxpayer_number", "kind", "address", "phone", "bank", "account"}));
  boost::json::object details;
  CIRCULA_TRY(details["name"], text_of(body, "name", 300));
  CIRCULA_TRY(details["taxpayer_number"], text_of(body, "taxpayer_number", 40));
  // Older and foreign numbers have other lengths, and no check digit that we know.
  static const RE2 other_form("[0-9A-Z]*[0-9][0-9A-Z]*");
  if (const std::string number = text_at(details, "taxpayer_number");
      !ledger::check_oid(number) && (number.size() == 18 || !RE2::FullMatch(number, other_form)))
    return error(Code::E_REQUEST,
                 "the taxpayer number must be a unified social credit code of 18 characters; check it "
                 "against the business licence",
                 "taxpayer_number");
  CIRCULA_TRY(details["kind"], choice_of(body, "kind", {"ordinary", "special"}));
  for (const std::string_view name : {"address", "phone", "bank", "account"}) {
    CIRCULA_TRY(const auto text, text_of(body, name, 300, Text::kOptional));
    if (!text.empty()) details[name] = text;
  }
  return call.site.store.write([&](Sql& sql) -> Answer {
    sql.run("INSERT OR REPLACE INTO invoice_details VALUES (?, ?)", call.caller.oid,
            boost::json::serialize(details));
    return json_response(details);
  });
}

}  // namespace

std::vector<PortalRoute> invoice_routes() {
  return {{node::Method::get,
           "/v1/invoice-details",
           Need::kMember,
           &get_invoice_details,
           {{"contract", "the contract whose buyer to describe"}}},
          {node::Method::post, "/v1/invoice-details", Need::kWriter, &post_invoice_details}};
}

}  // namespace circula::cli::portal
