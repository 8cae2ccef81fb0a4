// `circula token`: API keys and download links, and their revocation.
#include <fmt/core.h>
#include <boost/json.hpp>
#include <thread>

#include "cli/services/recipient.h"
#include "cli/shell/duration.h"
#include "cli/shell/shell.h"
#include "cli/shell/time_option.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "services/connector/address.h"

namespace circula::cli {
namespace connector {
namespace {

constexpr int kStartPatienceSeconds = 10;

Result<Seconds> chosen_lifetime(const Arguments& arguments, Scope scope) {
  CIRCULA_TRY(const auto lifetime_ms,
              parse_duration_ms(arguments.text("lifetime", scope == Scope::kLink ? "1h" : "90d")));
  if (lifetime_ms >= 1000 && lifetime_ms / 1000 <= static_cast<std::uint64_t>(longest_lifetime(scope)))
    return static_cast<Seconds>(lifetime_ms / 1000);
  return error(Code::E_USAGE,
               "an API key can last up to 366 days, and a link up to 24 hours; choose another --lifetime");
}

Result<int> revoke_tokens(Shell& shell, Recipient& recipient, const Arguments& arguments) {
  // Tokens have whole seconds, so "now" includes the current one.
  const Seconds next_s = wall_seconds() + 1;
  CIRCULA_TRY(const auto before_s,
              arguments.text("revoke-before") == "now" ? next_s : time_option(arguments, "revoke-before"));
  if (before_s > next_s)
    return error(Code::E_USAGE,
                 "tokens cannot be revoked in advance; give --revoke-before a past time, or now");
  CIRCULA_TRY(const bool is_own_only, recipient.revoke(before_s));
  while (wall_seconds() < before_s) std::this_thread::sleep_for(std::chrono::milliseconds(50));
  const std::string before = ledger::format_time(before_s);
  shell.answer("revocation",
               {{"subject", recipient.deal().id}, {"before", before}, {"own_only", is_own_only}},
               is_own_only ? tr("{} Revoked the API keys and links of {} that this system key made before "
                                "{}\n  Those of other keys still work; revoke them with a CDO key.\n",
                                shell.terminal().attention(), recipient.deal().id, before)
                           : tr("{} Revoked all API keys and links of {} made before {}\n",
                                shell.terminal().good(), recipient.deal().id, before));
  return 0;
}

Result<int> print_link(Shell& shell, Recipient& recipient, Seconds lifetime_s) {
  CIRCULA_TRY(const auto access, recipient.access());
  const bool is_folder = recipient.wants_folder(access);
  CIRCULA_TRY(const auto file, is_folder ? object_at(access, "folder") : recipient.chosen_file(access));
  CIRCULA_TRY(const auto* http, recipient.connector());
  CIRCULA_TRY(const auto token, recipient.token(Scope::kLink, lifetime_s));
  const std::string link = is_folder
                               ? fmt::format("{}/v1/folder-links/{}/latest/", http->origin(), token)
                               : fmt::format("{}/v1/links/{}/{}", http->origin(), token, file_path_of(file));
  const std::string expires = ledger::format_time(wall_seconds() + lifetime_s);
  shell.terminal().note(tr("Anybody with this link can download the deal's files until {}.", expires));
  shell.answer("link",
               {{"subject", recipient.deal().id},
                {"link", link},
                {"expires", expires},
                {is_folder ? "folder" : "file", file}},
               link + "\n");
  return 0;
}

// The key does not depend on the connector, which is asked only what the key gives.
Result<int> print_api_key(Shell& shell, Recipient& recipient, Seconds lifetime_s) {
  CIRCULA_TRY(const auto token, recipient.token(Scope::kAccess, lifetime_s));
  const std::string expires = ledger::format_time(wall_seconds() + lifetime_s);
  boost::json::object answer{{"subject", recipient.deal().id}, {"token", token}, {"expires", expires}};
  Terminal& terminal = shell.terminal();
  terminal.note(
      tr("Keep this key secret. Send it as `Authorization: Bearer KEY`; it expires at {}.", expires));
  auto access = recipient.access();
  // The connector starts a funded month within seconds.
  for (int waited_s = 0;
       !access && access.error().code == Code::E_NOT_DELIVERED && waited_s < kStartPatienceSeconds;
       ++waited_s) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
    access = recipient.access();
  }
  if (!access) {
    const std::string cause = shown_sentence(translated(access.error().detail));
    terminal.note(recipient.connector() ? tr("The key gives no access at present: {}", cause)
                                        : tr("The key was not tested: {}", cause));
  } else if (const boost::json::object& api = object_at(*access, "api"); !api.empty()) {
    answer["api"] = api;
    terminal.note(tr("The API is at {}", quoted_text(text_at(api, "url"))));
    if (const auto calls = count_at(api, "remaining_calls"))
      terminal.note(tr("Calls remaining this month: {}", *calls));
  }
  shell.answer("token", answer, token + "\n");
  return 0;
}

Result<int> make_token(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--revoke-before", "--link"}));
  CIRCULA_TRY(at_most_one(arguments, {"--revoke-before", "--lifetime"}));
  if (arguments.has("milestone") && !arguments.has("link"))
    return error(Code::E_USAGE, "--milestone requires --link");
  const Scope scope = arguments.has("link") ? Scope::kLink : Scope::kAccess;
  CIRCULA_TRY(const auto lifetime_s, chosen_lifetime(arguments, scope));
  if (arguments.has("connector")) {
    CIRCULA_TRY(connector_origin(arguments.text("connector")));
  }
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home);
  CIRCULA_TRY(const auto id, named_deal(names, arguments));
  if (scope == Scope::kLink) {
    CIRCULA_TRY(await_files(client, id, std::chrono::seconds(0)));
  }
  CIRCULA_TRY(auto recipient, Recipient::make(client, id, arguments));
  if (arguments.has("revoke-before")) return revoke_tokens(shell, recipient, arguments);
  return scope == Scope::kLink ? print_link(shell, recipient, lifetime_s)
                               : print_api_key(shell, recipient, lifetime_s);
}

constexpr Option kTokenOptions[] = {
    kDealOption,
    {"--link", "", "Print a download link instead of an API key", Take::kFlag},
    kFileMilestoneOption,
    {"--lifetime", "DURATION", "Let it expire after this time, such as 12h (default: 90d; for a link, 1h)"},
    {"--revoke-before", "TIME", "Revoke the deal's keys and links that were made before this time, or now"},
    kConnectorOption,
    kTokenKeyOption,
};
const Command kTokenCommands[] = {
    {"token", "Create an API key or a download link, or revoke older ones", kTokenOptions, &make_token,
     "ct-4h8d2x --link",
     "You sign the token yourself, and nobody stores it. It works only while the deal entitles you, and "
     "stops working if its signing key is revoked."},
};

}  // namespace
}  // namespace connector

std::span<const Command> token_commands() { return connector::kTokenCommands; }

}  // namespace circula::cli
