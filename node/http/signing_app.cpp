#include "node/http/signing_app.h"

namespace circula::node {

AppRequest classify_app_request(std::string_view method, const Request& request, std::string_view chain_id,
                                bool admits_any_page) {
  const std::string_view page = request.header("origin");
  if (chain_id.empty() || page.empty()) return AppRequest::kNone;
  if (method == "OPTIONS" && request.headers.contains("access-control-request-method"))
    return AppRequest::kPreflight;
  const std::string_view named = request.header("circula-chain");
  if (named.empty()) return admits_any_page ? AppRequest::kAdmitted : AppRequest::kNone;
  return named == chain_id ? AppRequest::kAdmitted : AppRequest::kOtherChain;
}

Response app_preflight_response() {
  Response response;
  response.status = 204;
  response.headers = {
      {"Access-Control-Allow-Methods", "GET,POST,DELETE"},
      {"Access-Control-Allow-Headers",
       "Authorization,Circula-Chain,Circula-File-Name,Circula-Pass,Circula-Salt,Content-Type,Ledger-Min-Seq"},
      {"Access-Control-Max-Age", "7200"}};
  return response;
}

// Cross-Origin-Resource-Policy stays same-origin: browsers apply it only to requests without CORS.
void expose_to_app(Response& response, std::string_view allowed_origin) {
  response.headers.emplace_back("Access-Control-Allow-Origin", allowed_origin);
  response.headers.emplace_back("Access-Control-Expose-Headers",
                                "ETag,Ledger-Seq,Ledger-Stale,Location,Retry-After,Trace-Id");
  response.headers.emplace_back("Vary", "Origin,Circula-Chain");
}

}  // namespace circula::node
