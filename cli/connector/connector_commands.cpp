// `circula connector run` and `circula connector publish`: the seller's commands.
#include <boost/json.hpp>

#include "cli/connector/publish.h"
#include "cli/connector/service.h"
#include "cli/connector/token.h"
#include "cli/service/host.h"
#include "cli/shell/language.h"
#include "cli/shell/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace connector {
namespace {

Result<int> run_connector(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto config, read_config(home, arguments.text("config")));
  if (config.origin.empty() && home.settings.profile == "production" && home.settings.clock != "scripted")
    return error(Code::E_CONFIG,
                 "a delivery would record an address that no buyer can reach; set the connector's public URL",
                 "http.origin");
  CIRCULA_TRY(const auto chain_id, chain_of(home));
  CIRCULA_TRY(auto nodes, service::prepare(shell, home, config, "connector"));
  Site site{std::move(config), home, chain_id, std::move(nodes)};
  CIRCULA_TRY(serve(site, shell.terminal()));
  return 0;
}

Result<std::uint32_t> ordinal_option(const Arguments& arguments, std::string_view name) {
  CIRCULA_TRY(const auto number, arguments.number(name));
  if (arguments.has(name) && (number == 0 || number > UINT32_MAX))
    return error(Code::E_USAGE, UserMessage("--{} counts from 1, and cannot be {}", name, number));
  return static_cast<std::uint32_t>(number);
}

std::string audience_text(const std::string& id, const Publication& publication) {
  if (publication.milestone != 0) return tr("milestone {} of {}", publication.milestone, id);
  const std::string title = publication.version == 0 ? id : tr("version {} of {}", publication.version, id);
  return publication.month.empty() ? title : tr("{}, milestones due in {}", title, publication.month);
}

Result<int> publish_for_connector(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto config, read_config(home, arguments.text("config")));
  CIRCULA_TRY(auto client,
              config.nodes.empty() ? NodeClient::make(shell) : NodeClient::make_for(shell, config.nodes));
  Names names(client, home);
  PublishTarget target;
  CIRCULA_TRY(target.id, names.object(arguments.id("for")));
  CIRCULA_TRY(target.version, ordinal_option(arguments, "product-version"));
  CIRCULA_TRY(target.milestone, ordinal_option(arguments, "milestone"));
  target.month = arguments.text("month");
  Store store(config.store);
  const std::string path = arguments.text("FILE");
  CIRCULA_TRY(const auto publication, publish_file(names, store, path, target));

  const std::string digest = crypto::to_hex(publication.digest.view());
  std::string text = tr("{} Published {} for {}\n  Size: {} bytes\n  Digest: {}\n", shell.terminal().good(),
                        quoted_text(publication.name), audience_text(target.id, publication),
                        publication.size_bytes, digest);
  text += tr("  Store: {}\n", config.store);
  if (publication.salt)
    text += tr("  This is personal data, so the digest is salted with {}.\n", path + ".salt");
  shell.answer("publication",
               {{"for", target.id},
                {"name", publication.name},
                {"version", publication.version},
                {"month", publication.month},
                {"milestone", publication.milestone},
                {"size_bytes", std::to_string(publication.size_bytes)},
                {"digest", digest},
                {"salted", publication.salt.has_value()}},
               text);
  return 0;
}

constexpr Option kConfigOption = {
    "--config", "FILE",
    "Connector configuration in TOML (default: connector.toml in the home, if it exists)"};
constexpr Option kServeOptions[] = {kConfigOption};
constexpr Option kPublishOptions[] = {
    {"FILE", "", "File to deliver; it is copied", Take::kValue, true},
    {"--for", "ID", "Product, asset, catalogue entry or contract that the file is for", Take::kValue, true},
    {"--product-version", "N", "Publish it for this version of the product (default: the newest)"},
    {"--month", "MONTH", "Deliver it for the milestones that are due in this month, such as 2026-03"},
    {"--milestone", "N", "Deliver it for this milestone of the contract"},
    kConfigOption,
};

const Command kConnectorCommands[] = {
    {"connector run", "Deliver files and authorise API calls, in the foreground", kServeOptions,
     &run_connector, "--config connector.toml",
     "The connector signs with the home's system key, and logs to stderr. See docs/guides/delivery.md."},
    {"connector publish", "Copy a file into the connector's store", kPublishOptions, &publish_for_connector,
     "buses.csv --for pd-3c9x2m",
     "A running connector delivers it to every funded order that awaits it. Earlier deliveries keep their "
     "files."},
};

}  // namespace
}  // namespace connector

std::span<const Command> connector_commands() { return connector::kConnectorCommands; }

}  // namespace circula::cli
