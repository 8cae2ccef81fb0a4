#include "services/connector/routes.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/connector_address.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/runtime/event_log.h"
#include "node/runtime/metrics.h"
#include "services/connector/served.h"

namespace circula::cli::connector {
namespace {

using node::Request;
using node::Response;

// A gateway passes on only 401, 403 and 503, and the table's remedies are for those who submit records.
Response refusal_response(const Error& refusal, const std::string& trace) {
  ledger::OutcomeRow row = ledger::outcome_row(refusal.code);
  if (refusal.code == Code::E_SESSION) {
    row.english = "Invalid token";
    row.remedy = "Create an API key or a link on the deal's page, or with `circula token`.";
  } else if (refusal.code == Code::E_UNAVAILABLE || refusal.code == Code::E_QUOTA) {
    row.english = "Temporarily unavailable";
    row.remedy = "Retry shortly. If the fault persists, contact the provider.";
  } else {
    if (refusal.code != Code::E_NOT_FOUND && refusal.code != Code::E_EXPIRED) row.http_status = 403;
    if (refusal.code == Code::E_EXPIRED) row.english = "No longer available";
    row.retryable = false;
    row.remedy = "Check the deal's page, or contact the provider.";
  }
  Response response = Response::problem(refusal, trace, row);
  response.headers.emplace_back("Circula-Code", row.name);
  return response;
}

Response json_response(const boost::json::object& body) {
  return Response::json(200, boost::json::serialize(body));
}

constexpr std::string_view kContactPage =
    "This is a Circula connector. To obtain its data, order the product at your data exchange, and then open "
    "the deal's "
    "page or run `circula download`.\n\n"
    "这是一个 Circula 连接器。如需获取数据，请先在数据交易所订购该产品，然后打开交易页面，或运行 `circula "
    "download`。\n";

}  // namespace

Routes::Routes(Site& site, Gate& gate, Meter& meter, Sender& sender, prometheus::Registry& metrics)
    : site_(site),
      gate_(gate),
      meter_(meter),
      sender_(sender),
      responses_(node::counter_family(metrics, "circula_connector_responses_total",
                                      "Responses to requests for data, by route and outcome code")) {}

std::vector<node::Route> Routes::table() {
  using node::Method;
  using node::Visibility;
  std::vector<node::Route> routes{
      {Method::get, "/v1/access", Visibility::public_, "List what a token gives access to",
       admitting("access", Scope::kAccess, &Routes::list_access)},
      {Method::get, "/v1/files/{milestone}/{name}", Visibility::public_, "Download a file",
       admitting("files", Scope::kAccess, &Routes::send_file)},
      {Method::get, "/v1/links/{token}/{milestone}/{name}", Visibility::public_, "Download a file by a link",
       admitting("links", Scope::kLink, &Routes::send_file)},
      {Method::post, "/v1/revocations", Visibility::public_, "Revoke older tokens",
       admitting("revocations", Scope::kRevoke, &Routes::revoke)},
      {Method::post, "/v1/keys", Visibility::public_, "List this API key under its name",
       admitting("keys", Scope::kAccess, &Routes::manage_keys)},
      {Method::get, "/v1/keys", Visibility::public_, "List the named API keys",
       admitting("keys", Scope::kKeys, &Routes::manage_keys)},
      {Method::delete_, "/v1/keys/{id}", Visibility::public_, "Revoke a named API key",
       admitting("keys", Scope::kKeys, &Routes::manage_keys)},
      {Method::get, "/v1/updates/{seller}/{product}/{version}", Visibility::public_,
       "Report when a product's folder last changed", visiting(&Routes::last_update)},
      {Method::get, "/v1/missing", Visibility::public_, "List what hosted products have lost",
       visiting(&Routes::list_missing)},
      {Method::get, "/v1/served/{seller}/{contract}/{product}/{digest}", Visibility::public_,
       "Confirm that a delivered file can still be downloaded", visiting(&Routes::confirm_served)},
      {Method::get, "/v1/served/{seller}/{product}/{version}", Visibility::public_,
       "Confirm that a product's subscriptions can be renewed", visiting(&Routes::confirm_renewals)},
      {Method::get,
       "/v1/authorize",
       Visibility::operator_,
       "Authorise an API call",
       admitting("authorize", Scope::kAccess, &Routes::authorise),
       {{"of", "the id of the API's product, asset or catalogue entry", "", true}}},
      {Method::get, std::string(kContactPath), Visibility::public_, "Explain this service",
       [](const Request&, const node::Respond& respond) {
         respond(Response::text(200, std::string(kContactPage)));
       }},
  };
  for (const std::string rest : {"", "/", "/{path*}"}) {
    routes.push_back({Method::get, "/v1/folders/{n}" + rest, Visibility::public_, "Read a folder",
                      admitting("folders", Scope::kAccess, &Routes::read_folder)});
    routes.push_back({Method::get, "/v1/folder-links/{token}/{n}" + rest, Visibility::public_,
                      "Read a folder by a link",
                      admitting("folder-links", Scope::kLink, &Routes::read_folder)});
  }
  return routes;
}

node::Handler Routes::visiting(Result<Response> (Routes::*answer)(const Request&)) {
  return [this, answer](const Request& request, const node::Respond& respond) {
    const auto seller = request.params.find("seller");
    const bool has_seller = seller != request.params.end() && site_.folders.has(seller->second);
    visitors_.post(has_seller ? seller->second : "", [this, answer, request, respond] {
      auto response = (this->*answer)(request);
      respond(response ? std::move(*response) : refusal_response(response.error(), request.trace));
    });
  };
}

node::Handler Routes::admitting(const char* route, Scope scope, Serve serve) {
  prometheus::Counter& admitted = responses_.Add({{"route", route}, {"code", "E_OK"}});
  return [this, route, scope, serve, &admitted](Request arrived, const node::Respond& respond) {
    const auto request = std::make_shared<const Request>(std::move(arrived));
    Answered done = [&responses = responses_, route, &admitted, request, respond](Result<Response> response) {
      (response
           ? admitted
           : responses.Add({{"route", route}, {"code", std::string(ledger::name(response.error().code))}}))
          .Increment();
      respond(response ? std::move(*response) : refusal_response(response.error(), request->trace));
    };
    const auto token = scope == Scope::kLink ? request->params.at("token") : request->bearer_token();
    if (!token)
      return done(
          error(Code::E_SESSION, "the request has no token; send it as `Authorization: Bearer TOKEN`"));
    gate_.admit(*token, scope, request->remote,
                [this, serve, request, done = std::move(done)](const Result<Gate::Pass>& pass) {
                  pass ? (this->*serve)(*request, *pass, done) : done(pass.error());
                });
  };
}

Result<Publication> Routes::stored(const Gate::Pass& pass, const OfferedFile& file) {
  if (file.is_withdrawn) return withdrawn_file();
  const std::string& id = pass.token.subject;
  Result<Publication> found =
      error(Code::E_NOT_FOUND, UserMessage("the file delivered for milestone {} is not in the store; run "
                                           "`circula connector publish FILE --for {} --milestone {}`",
                                           file.milestone, id, file.milestone));
  if (file.publication) found = *file.publication;
  site_.problems.report(fmt::format("{}/{}", id, file.milestone), ProblemKind::kNoFile, id, found);
  return found ? found : damaged_store();
}

Result<boost::json::array> Routes::files_of(const Gate::Pass& pass) {
  CIRCULA_TRY(const auto decision, gate_.check(pass, &Decision::files));
  if (decision->offered.empty() && !decision->folder)
    return error(Code::E_NOT_DELIVERED, "the provider has not published a file for this deal");
  boost::json::array files;
  for (const OfferedFile& file : decision->offered) {
    const auto publication = stored(pass, file);
    if (!publication) continue;
    boost::json::object view{{"milestone", file.milestone},
                             {"name", publication->name},
                             {"size_bytes", std::to_string(publication->size_bytes)},
                             {"digest", crypto::to_hex(publication->digest.view())}};
    if (publication->salt) view["salt"] = crypto::to_hex(publication->salt->view());
    files.push_back(std::move(view));
  }
  if (files.empty() && !decision->folder)
    return decision->offered.back().is_withdrawn ? withdrawn_file() : damaged_store();
  return files;
}

Result<boost::json::object> Routes::api_of(const Gate::Pass& pass) {
  CIRCULA_TRY(const auto decision, gate_.check(pass, &Decision::api));
  const ApiConfig* api = site_.config.api_for(decision->title);
  if (api == nullptr)
    return error(Code::E_NOT_DELIVERED, "the provider has not connected an API for this deal");
  boost::json::object view{{"url", api->url}};
  if (!decision->api->units_max) return view;
  view["remaining_calls"] = std::to_string(
      meter_.allowances(api->title, decision->time_s)->remaining(pass.token.subject, *decision->api));
  return view;
}

void Routes::list_access(const Request& /*request*/, const Gate::Pass& pass, const Answered& done) {
  const auto files = files_of(pass);
  const auto api = api_of(pass);
  if (!files && !api) return done(files.error().code == Code::E_SCOPE_EXCEEDS ? api.error() : files.error());
  boost::json::object access{{"subject", pass.token.subject}};
  access["files"] = files ? *files : boost::json::array();
  if (api) access["api"] = *api;
  if (const auto decision = gate_.check(pass, &Decision::files)) {
    boost::json::array withdrawn;
    for (const OfferedFile& file : (*decision)->offered) {
      if (file.is_withdrawn) withdrawn.push_back(file.milestone);
    }
    if (!withdrawn.empty()) access["withdrawn"] = std::move(withdrawn);
    if ((*decision)->folder) access["folder"] = folder_view(*(*decision)->folder);
  }
  done(json_response(access));
}

void Routes::send_file(const Request& request, const Gate::Pass& pass, const Answered& done) {
  const auto decision = gate_.check(pass, &Decision::files);
  if (!decision) return done(decision.error());
  for (const OfferedFile& file : (*decision)->offered) {
    if (std::to_string(file.milestone) != request.params.at("milestone")) continue;
    const auto publication = stored(pass, file);
    if (!publication) return done(publication.error());
    if (publication->name == request.params.at("name")) return sender_.send(request, pass, file, done);
  }
  done(error(Code::E_NOT_FOUND,
             "no file of this name was delivered for this milestone; GET /v1/access lists the files"));
}

void Routes::read_folder(const Request& request, const Gate::Pass& pass, const Answered& done) {
  folders_.read(request, pass, done);
}

Result<Response> Routes::admit_call(const std::string& title, const Gate::Pass& pass) {
  if (site_.config.api_for(title) == nullptr) {
    node::log_event(node::LogLevel::kError, "unknown_api", {{"of", title}});
    return error(Code::E_UNAVAILABLE,
                 "the gateway names an API that is not in the connector's configuration");
  }
  const auto checked = gate_.check(pass, &Decision::api);
  // The seller is about to deliver, so a client should retry.
  if (!checked && checked.error().code == Code::E_NOT_DELIVERED)
    return error(Code::E_UNAVAILABLE, checked.error().detail);
  if (!checked) return checked.error();
  const Decision& decision = **checked;
  if (decision.title != title) return error(Code::E_NOT_PARTY, "the token is for another product");
  const Seconds time_s = std::min(decision.now_s(), decision.api->end_s - 1);
  Response response;
  if (decision.api->units_max) {
    const auto month = meter_.allowances(title, time_s);
    CIRCULA_TRY(month->take(pass.token.subject, *decision.api));
    response.on_sent = [month, contract = pass.token.subject, time_s] { month->confirm(contract, time_s); };
  }
  response.status = 204;
  response.is_bare = true;
  response.headers = {{"Circula-Contract", pass.token.subject},
                      {"Circula-Time", ledger::format_time(time_s)}};
  return response;
}

void Routes::authorise(const Request& request, const Gate::Pass& pass, const Answered& done) {
  done(admit_call(request.query.at("of"), pass));
}

// It needs no token, because it only confirms a digest that the caller knows.
Result<Response> Routes::confirm_served(const Request& request) {
  const std::string &seller = request.params.at("seller"), &contract = request.params.at("contract"),
                    &product = request.params.at("product");
  const auto digest = crypto::fixed_from_hex<crypto::Digest>(request.params.at("digest"));
  if (digest && ledger::parse_object_id(ledger::ObjectKind::kContract, contract) &&
      ledger::parse_object_id(ledger::ObjectKind::kProduct, product) &&
      (seller == site_.oid() || site_.folders.has(seller)) &&
      check_served(site_, seller, contract, product, *digest))
    return Response::text(204, "");
  return error(Code::E_NOT_FOUND, "the file is not published");
}

Result<Response> Routes::confirm_renewals(const Request& request) {
  if (request.params.at("seller") != site_.oid() ||
      site_.config.api_for(request.params.at("product")) == nullptr) {
    CIRCULA_TRY(last_update(request));
  }
  return Response::text(204, "");
}

Result<Response> Routes::list_missing(const Request& /*request*/) {
  return json_response(site_.missing.view());
}

Result<Response> Routes::last_update(const Request& request) {
  const std::string &seller = request.params.at("seller"), &product = request.params.at("product");
  Error unknown = error(Code::E_NOT_FOUND, "no folder is published for this version of the product");
  if (!ledger::parse_object_id(ledger::ObjectKind::kProduct, product) || !site_.folders.has(seller))
    return unknown;
  folders::FolderStore& store = site_.folders.of(seller);
  const auto ids = store.ids(product);
  if (!ids) return damaged_store();
  for (const folders::FolderId& id : *ids) {
    if (std::to_string(id.version) != request.params.at("version")) continue;
    const auto folder = store.folder(id);
    if (!folder || (*folder)->chain.all().empty()) return damaged_store();
    if (const auto* newest = (*folder)->chain.at((*folder)->chain.newest_served()))
      return json_response({{"time_s", std::to_string(newest->time_s)}});
  }
  return unknown;
}

Result<Response> Routes::keys_after(node::Method method, const std::string& id, const Gate::Pass& pass) {
  const Token& token = pass.token;
  CIRCULA_TRY(const auto recipient, gate_.check_recipient(pass));
  NamedKeys& keys = site_.named_keys;
  Result<void> changed;
  if (method == node::Method::post) changed = keys.add(token, recipient.revoked.at(token.subject));
  for (const auto& [deal, revoked] : recipient.revoked) {
    if (method != node::Method::delete_) break;
    changed = keys.revoke(deal, id, recipient.only_signer, revoked);
    if (changed || changed.error().code != Code::E_NOT_FOUND) break;
  }
  constexpr Code kCallersFaults[] = {Code::E_SESSION, Code::E_LIMIT, Code::E_NOT_FOUND, Code::E_ROLE};
  if (!changed && std::ranges::count(kCallersFaults, changed.error().code) != 0) return changed.error();
  if (method != node::Method::get)
    site_.problems.report("keys", ProblemKind::kDamagedStore, token.subject, changed);
  if (!changed) return error(Code::E_UNAVAILABLE, "the connector cannot store the change");
  // The holder of one API key must not learn of the others.
  if (method == node::Method::post) return json_response({{"id", token.id}});
  boost::json::array usable;
  for (const auto& [deal, revoked] : recipient.revoked)
    std::ranges::move(keys.usable(deal, revoked), std::back_inserter(usable));
  return json_response({{"keys", std::move(usable)}});
}

void Routes::manage_keys(const Request& request, const Gate::Pass& pass, const Answered& done) {
  const std::string id = request.params.contains("id") ? request.params.at("id") : "";
  revoker_.post([this, method = request.method, id, pass, done] { done(keys_after(method, id, pass)); });
}

void Routes::revoke(const Request& /*request*/, const Gate::Pass& pass, const Answered& done) {
  revoker_.post([this, pass, done] {
    const auto recipient = gate_.revoke(pass);
    if (!recipient) return done(recipient.error());
    const Seconds before_s =
        recipient->revoked.at(pass.token.subject).before_s(recipient->only_signer.value_or(""));
    done(json_response({{"subject", pass.token.subject},
                        {"before_s", std::to_string(before_s)},
                        {"own_only", recipient->only_signer.has_value()}}));
  });
}

}  // namespace circula::cli::connector
