#include "client/drafts/hazards.h"

#include <boost/json.hpp>

#include "client/drafts/dry_run.h"
#include "client/nodes/connector_address.h"
#include "crypto/try.h"
#include "node/http/http_client.h"
#include "node/messages/message_json.h"

namespace circula::cli {
namespace {

bool is_served(const boost::json::object& question) {
  const auto origin = connector::origin_in_process(text_at(question, "process"));
  const std::string path = text_at(question, "path");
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

Result<void> check_hazards(ClientContext& context, const boost::json::object& dry_run) {
  for (const boost::json::value& item : array_at(dry_run, "hazards")) {
    const boost::json::object& hazard = object_in(item);
    auto accepted = check_accepted(context, text_at(hazard, "name"), node::detail_at(hazard));
    if (!accepted && !is_served(object_at(hazard, "unless_served"))) return accepted;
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
