#include "node/openapi/document.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <cassert>
#include <set>

#include "node/openapi/answer_schemas.h"
#include "node/openapi/message_schemas.h"
#include "node/openapi/tags.h"

namespace circula::node::openapi {
namespace {

namespace json = boost::json;
using ledger::Code;

Schemas answer_schemas() {
  Schemas all = message_schemas();
  for (Schemas part :
       {value_schemas(), record_schemas(), subject_schemas(), log_schemas(), node_schemas(), market_schemas(),
        discovery_schemas(), import_schemas(), session_schemas(), file_schemas()}) {
    all.merge(part);
    assert(part.empty() && "two schemas have one name");
  }
  return all;
}

// "/v1/history/org/{id*}" is "/v1/history/org/{id}".
struct Path {
  std::string text;
  std::vector<std::string> parameters;
  std::string rest;  // the parameter that takes slashes
};

Path path_of(std::string_view pattern) {
  Path path;
  while (!pattern.empty()) {
    const std::size_t open = std::min(pattern.find('{'), pattern.size());
    path.text += pattern.substr(0, open);
    pattern.remove_prefix(open);
    if (pattern.empty()) break;
    const std::size_t close = pattern.find('}');
    std::string name(pattern.substr(1, close - 1));
    if (name.ends_with('*')) {
      name.pop_back();
      path.rest = name;
    }
    path.text += "{" + name + "}";
    path.parameters.push_back(std::move(name));
    pattern.remove_prefix(close + 1);
  }
  return path;
}

json::array parameters_of(const Route& route, const Path& path) {
  json::array parameters;
  for (const std::string& name : path.parameters) {
    json::object parameter{{"name", name}, {"in", "path"}, {"required", true}, {"schema", text()}};
    if (name == path.rest) parameter["description"] = "May contain several segments, separated by / or %2F";
    parameters.push_back(std::move(parameter));
  }
  for (const QueryParameter& one : route.query) {
    parameters.push_back(json::object{{"name", one.name},
                                      {"in", "query"},
                                      {"required", one.is_required},
                                      {"description", one.summary},
                                      {"schema", one.schema.empty() ? text() : named(one.schema)}});
  }
  return parameters;
}

json::object content(std::string_view media_type, Schema schema) {
  return {{media_type, json::object{{"schema", std::move(schema)}}}};
}

// OpenAPI 3.1 requires only the media type, but generators recognise raw bytes by the type and format of 3.0.
json::object bytes() {
  return {{"type", "string"}, {"format", "binary"}, {"contentMediaType", "application/octet-stream"}};
}

bool has_content(std::uint16_t status) { return status != 204 && status != 304; }

json::object answer_content(const Route& route) {
  const std::string& answer = route.operation.answer;
  if (answer == "application/octet-stream") return content(answer, bytes());
  if (answer == "application/ld+json")
    return content(answer, Schema{{"type", "object"}, {"additionalProperties", true}});
  if (answer.find('/') != std::string::npos) return content(answer, text());
  json::object answers = content("application/json", named(answer));
  // What is still to come can be waited for, or be streamed.
  if (route.is_stream) answers["text/event-stream"] = json::object{{"schema", text()}};
  return answers;
}

std::set<Code> codes_of(const Route& route) {
  std::set<Code> codes(route.errors.begin(), route.errors.end());
  codes.insert(
      {Code::E_REQUEST, Code::E_NO_ROUTE, Code::E_HTTP_METHOD, Code::E_EXPECTED_HOST, Code::E_UNAVAILABLE});
  if (route.method == Method::get && !route.is_probe)
    codes.insert({Code::E_QUOTA, Code::E_STORAGE_CORRUPT, Code::E_STORAGE_FAILED});
  if (route.visibility.value == Visibility::party || route.visibility.value == Visibility::regulator)
    codes.insert({Code::E_SESSION, Code::E_NOT_PARTY});
  return codes;
}

json::object required_header(std::string_view name, std::string_view description) {
  return {{name, json::object{{"description", description}, {"required", true}, {"schema", text()}}}};
}

json::object problem_response(std::uint16_t status, std::string_view description) {
  json::object response{{"description", description},
                        {"content", content("application/problem+json", named("Problem"))}};
  if (status == 401) response["headers"] = required_header("WWW-Authenticate", "The authentication scheme");
  if (status == 405) response["headers"] = required_header("Allow", "The methods that the path supports");
  return response;
}

// Refusals with one status share its response, and routes with the same codes do, too.
void put_refusals(json::object& responses, const Route& route, json::object& shared) {
  std::map<std::uint16_t, std::pair<std::string, std::string>> by_status;  // name, description
  for (const Code code : codes_of(route)) {
    const ledger::OutcomeRow& row = ledger::outcome_row(code);
    auto& [name, description] = by_status[row.http_status];
    if (!name.empty()) name += '.', description += "; ";
    name += row.name;
    description += std::string(row.name) + ": " + std::string(row.cause);
  }
  for (const auto& [status, response] : by_status) {
    const auto& [name, description] = response;
    shared[name] = problem_response(status, description);
    responses[std::to_string(status)] = {{"$ref", "#/components/responses/" + name}};
  }
}

json::object responses_of(const Route& route, json::object& shared) {
  json::object responses;
  for (const std::uint16_t status : route.operation.statuses) {
    json::object response{{"description", status == 304 ? "Not modified: the ETag matches If-None-Match"
                                                        : route.operation.summary}};
    if (has_content(status)) response["content"] = answer_content(route);
    responses[std::to_string(status)] = std::move(response);
  }
  put_refusals(responses, route, shared);
  return responses;
}

json::object request_body(const RequestBody& body) {
  json::object taken = content("application/json", named(body.schema));
  if (body.may_be_bytes) taken["application/octet-stream"] = json::object{{"schema", bytes()}};
  json::object described{{"required", true}, {"content", std::move(taken)}};
  if (!body.summary.empty()) described["description"] = body.summary;
  return described;
}

json::array security_of(const Route& route) {
  const json::object session{{"session", json::array()}}, nothing;
  switch (route.visibility.value) {
    case Visibility::public_:
      return {nothing, session};  // a session is not needed, and may be told more
    case Visibility::party:
    case Visibility::regulator:
      return {session};
    case Visibility::operator_:
      break;
  }
  if (std::ranges::count(route.errors, ledger::Code::E_SESSION) == 0) return {};
  return {json::value(json::object{{"operator", json::array()}})};
}

json::object operation_of(const Route& route, const Path& path, json::object& shared) {
  json::object operation{{"operationId", route.operation.id},
                         {"summary", route.operation.summary},
                         {"tags", tags_of(path.text)},
                         {"x-visibility", to_string(route.visibility.value)},
                         {"parameters", parameters_of(route, path)}};
  if (!path.rest.empty()) operation["x-rest"] = path.rest;
  if (route.request_body) operation["requestBody"] = request_body(*route.request_body);
  operation["security"] = security_of(route);
  operation["responses"] = responses_of(route, shared);
  return operation;
}

}  // namespace

std::string document(std::span<const Route> routes, Schemas values, const std::string& version) {
  static const Schemas answers = answer_schemas();
  json::object paths, refusals, schemas;
  for (const Route& route : routes) {
    const Path path = path_of(route.pattern);
    json::value& item = paths[path.text];
    if (!item.is_object()) item = json::object();
    item.get_object()[lower_case(to_string(route.method))] = operation_of(route, path, refusals);
  }
  Schemas all = answers;
  all.merge(values);
  assert(values.empty() && "two schemas have one name");
  for (const auto& [name, schema] : all) schemas[name] = schema;
  const json::object session{
      {"type", "http"}, {"scheme", "bearer"}, {"description", "The token that POST /v1/session returns"}};
  const json::object operator_token{
      {"type", "http"},
      {"scheme", "bearer"},
      {"description", "The contents of the file operator.token in the node's data directory"}};
  return json::serialize(json::object{
      {"openapi", "3.1.0"},
      {"info", json::object{{"title", "Circula node"},
                            {"version", version},
                            {"license", json::object{{"name", "Apache-2.0"}, {"identifier", "Apache-2.0"}}}}},
      {"servers", json::array{json::object{{"url", "/"}}}},
      {"tags", tag_definitions()},
      {"paths", std::move(paths)},
      {"components",
       json::object{{"securitySchemes", json::object{{"session", session}, {"operator", operator_token}}},
                    {"responses", std::move(refusals)},
                    {"schemas", std::move(schemas)}}}});
}

}  // namespace circula::node::openapi
