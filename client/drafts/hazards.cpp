#include "client/drafts/hazards.h"

#include <boost/json.hpp>

#include "client/drafts/dry_run.h"
#include "client/nodes/connector_address.h"
#include "client/nodes/responses.h"
#include "crypto/try.h"
#include "node/http/http_client.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

bool is_served(api::HazardUnlessServed question) {
  const auto origin = connector::origin_in_process(question.process());
  const std::string path = question.path();
  if (!origin || !path.starts_with("/v1/served/")) return false;
  node::HttpClientOptions options;
  options.url = *origin;
  options.timeout = std::chrono::seconds(70);  // the connector may have to hash the file again
  auto http = node::HttpClient::make(std::move(options));
  if (!http) return false;
  const auto reply = http->get(path);
  return reply && reply->status == 204;
}

}  // namespace

Result<void> check_accepted(ClientContext& context, const std::string& name, const UserMessage& detail) {
  if (context.accepts_hazard(name)) return {};
  return error(Code::E_HAZARD, detail, name);
}

Result<void> check_hazards(ClientContext& context, api::DryRunRecordsItem dry_run) {
  for (const auto& hazard : dry_run.hazards()) {
    auto accepted = check_accepted(context, hazard.name(), node::detail_at(hazard));
    if (!accepted && !is_served(hazard.unless_served())) return accepted;
  }
  return {};
}

Result<void> check_hazards(NodeClient& client, const DraftFile& draft) {
  auto runs = dry_run_each(client, draft);
  // A record can wait for a quorum, so the node's last state must do.
  if (!runs && leaves_the_check_open(runs.error())) runs = dry_run_each(client, draft, Freshness::kAny);
  if (!runs) return leaves_the_check_open(runs.error()) ? Result<void>(runs.error()) : Result<void>();
  for (const boost::json::value& run : *runs) {
    CIRCULA_TRY(check_hazards(client.context(), object_in(run)));
  }
  return {};
}

}  // namespace circula::cli
