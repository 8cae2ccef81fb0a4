#include "services/portal/identity.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/nodes/subject_path.h"
#include "client/text/web_files.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "node/runtime/clock.h"

namespace circula::cli::portal {
namespace {

constexpr std::string_view kAppFile = "circula.html";

node::Route public_route(Site& site, std::string pattern, std::function<node::Response()> answer) {
  return {node::Method::get, std::move(pattern), node::Visibility::public_, "",
          [&site, answer = std::move(answer)](const node::Request& request, const node::Respond& respond) {
            const auto taken = site.address_quota.take(request.remote, node::mono_ms());
            respond(taken ? answer() : node::Response::problem(taken.error(), request.trace));
          }};
}

}  // namespace

// Pages show it in an <img>, where an SVG's scripts do not run.
Result<std::string> logo_url(const std::string& path) {
  constexpr std::size_t kLogoBytesMax = 65'536;
  if (path.empty()) return std::string();
  CIRCULA_TRY(const auto image, read_text(path, kLogoBytesMax));
  const std::string_view type = image.starts_with("\x89PNG")              ? "png"
                                : image.starts_with("\xFF\xD8\xFF")       ? "jpeg"
                                : image.find("<svg") != std::string::npos ? "svg+xml"
                                                                          : "";
  if (type.empty())
    return error(Code::E_CONFIG, UserMessage("{} is not a PNG, JPEG or SVG image", path), "identity.logo");
  return fmt::format("data:image/{};base64,{}", type, crypto::to_base64(crypto::as_bytes(image)));
}

Result<std::vector<node::Route>> identity_routes(Site& site, const std::string& policy_path) {
  const Config& config = site.config;
  CIRCULA_TRY(const auto logo, logo_url(config.logo_file));
  CIRCULA_TRY(const auto policy, read_text(policy_path));
  const std::string_view app = web_file(kAppFile).value_or("");
  const std::vector<std::string> channels = config.channel_kinds();
  boost::json::object identity{
      {"operator", site.oid},
      {"chain_id", crypto::to_hex(site.chain_id.view())},
      {"node", config.public_nodes.front()},
      {"nodes", boost::json::value_from(config.public_nodes)},
      {"hosting", config.hosting},
      {"policy", policy},
      {"app_sha256", crypto::to_hex(crypto::sha256(app).view())},
      {"name", {{"zh", config.name}, {"en", config.name_en}}},
      {"invitation", {{"zh", config.invitation}, {"en", config.invitation_en}}},
      {"logo", logo},
      {"contact", config.contact},
      {"bank_accounts", config.bank_accounts},
      {"featured", config.featured},
      {"links", config.links},
      {"channels", boost::json::array(channels.begin(), channels.end())},
      {"upload_headers", true},  // without it, the signing app of 0.5.0 would send parameters
      {"document_bytes", kDocumentBytesMax},
      {"licence_bytes", kLicenceBytesMax}};
  if (config.has_site) identity["site"].emplace_object()["scheme"] = config.site_scheme;
  const std::string front_page =
      fmt::format("{}/#/join/{}", config.public_nodes.front(), percent_encoded(site.oid));
  std::vector routes{public_route(site, "/v1/portal", [&site, identity, policy_path] {
    boost::json::object view = identity;
    view["admits"] = site.is_exchange.load();
    // It changes with the voters.
    if (const auto current = read_text(policy_path)) view["policy"] = *current;
    return json_response(view);
  })};
  if (!config.has_site)
    routes.push_back(public_route(site, "/", [front_page] {
      return node::Response{302, {}, {}, {{"Location", front_page}}, nullptr};
    }));
  if (!app.empty())
    routes.push_back(public_route(site, fmt::format("/{}", kAppFile), [app] {
      return download_response(kAppFile, app.size(),
                               [app](std::uint64_t at, std::size_t size, const node::Deliver& deliver) {
                                 deliver(std::string(app.substr(at, size)));
                               });
    }));
  return routes;
}

}  // namespace circula::cli::portal
