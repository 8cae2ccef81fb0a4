// GET /v1/openapi.json: all routes, described for programs (node/openapi/).
#include "node/openapi/document.h"

#include "node/api/context.h"
#include "node/api/parameters.h"

namespace circula::node::api {
namespace {

using openapi::Schemas;
using openapi::word_of;

Schemas query_schemas() {
  return {
      {"Limit", {{"type", "integer"}, {"minimum", 1}, {"maximum", kLimitMax}, {"default", kLimitDefault}}},
      {"Patience",
       {{"type", "integer"},
        {"minimum", 0},
        {"maximum", kTimeoutMaxMs},
        {"description", "A timeout in milliseconds"}}},
      {"YesOrNo", word_of({"0", "1"})},
      {"Sorting", word_of({"asc", "desc"})},
      {"WaitFor", word_of({"final", "ordered", "pending"})},
  };
}

}  // namespace

Route openapi_route(const ContextPtr& context, const Routes& routes) {
  // The document describes its own row, too, which has no handler before there is a document.
  const auto document = std::make_shared<std::string>();
  Route own{
      Method::get,
      "/v1/openapi.json",
      Visibility::public_,
      {"getOpenApi", "Get this OpenAPI document", "OpenApi"},
      at_once(context, [document](const Request&) -> Answer { return Response::json(200, *document); })};
  Routes all = routes;
  all.push_back(own);
  *document = openapi::document(all, query_schemas(), context->options.version);
  return own;
}

}  // namespace circula::node::api
