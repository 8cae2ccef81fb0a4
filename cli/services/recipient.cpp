#include "cli/services/recipient.h"

#include <fmt/core.h>
#include <boost/json.hpp>
#include <thread>

#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/nodes/subjects.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/entitlements.h"
#include "services/common/connector_responses.h"
#include "services/connector/address.h"
#include "services/connector/problems.h"
#include "services/connector/store.h"

namespace circula::cli::connector {
namespace {

// Long enough for a clock that is behind, and short enough to be of little use to a thief.
constexpr Seconds kRequestTokenSeconds = 300;

Result<std::string> only_contract_of(NodeClient& client, const std::string& own, const std::string& id) {
  using ledger::proto::ContractState;
  CIRCULA_TRY(client.open_session());
  CIRCULA_TRY(const auto contracts,
              list_subjects<ContractState>(client, "/v1/related?kind=contract&limit=1000&to=org/" + own,
                                           Amounts::kUnused));
  std::set<std::string> found, running;  // a subscription counts as its first contract
  for (const auto& [contract, state, view] : contracts) {
    const bool matches =
        sold_title(view) == id || shown_id<ContractState>(view, ContractState::kListingFieldNumber) == id;
    if (!matches || state.buyer() != own || state.status() == ledger::proto::CONTRACT_STATUS_TERMINATED)
      continue;
    const auto subscription = api::RelatedSubject(view).subscription();
    const std::string first = subscription.contracts().empty() ? contract : subscription.contracts().front();
    found.insert(first);
    if (subscription.status() != "ended") running.insert(first);
  }
  if (!running.empty()) found = std::move(running);
  if (found.size() == 1) return *found.begin();
  if (found.empty())
    return error(Code::E_NOT_FOUND,
                 UserMessage("you have no contract for {}; select the buyer's home, or name a licence", id));
  return error(Code::E_USAGE, UserMessage("you have {} contracts for {}; name one, such as {}", found.size(),
                                          id, *found.begin()));
}

Result<boost::json::object> connector_answer(const Result<node::HttpReply>& reply) {
  if (!reply) return connector_failure(reply.error());
  boost::system::error_code failed;
  const boost::json::value body = boost::json::parse(reply->body, failed);
  if (reply->status != 200 || failed || !body.is_object()) return connector_refusal(*reply);
  return body.get_object();
}

}  // namespace

Result<ledger::KeyHandle> active_key(NodeClient& client, const Home& home, const Arguments& arguments,
                                     const std::vector<std::string>& usages) {
  if (arguments.has("key")) return find_key(client.context(), home, arguments.text("key"));
  CIRCULA_TRY(const auto own, keys_for(home, usages));
  std::vector<crypto::PublicKey> keys;
  for (const StoredKey& key : own) {
    if (keys.size() < ledger::kEntitlementQuestionsMax) keys.push_back(key.key);
  }
  CIRCULA_TRY(const auto answer,
              api::as<api::Entitlements>(ask_entitlements(client, {}, keys, Freshness::kCurrent)));
  for (std::size_t at = 0; at < keys.size(); ++at) {
    if (check_allowed(answer.keys()[at])) return open_key(client.context(), own[at].path);
  }
  return check_allowed(answer.keys().front()).error();
}

Result<std::string> named_deal(Names& names, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, names.client().context().home());
  CIRCULA_TRY(auto id, names.object(arguments.id("ID")));
  if (id.starts_with("pd-") || id.starts_with("as-") || id.starts_with("ls-"))
    return only_contract_of(names.client(), home.settings.oid, id);
  CIRCULA_TRY(deal_key(id));
  return id;
}

Result<boost::json::object> await_files(NodeClient& client, const std::string& id,
                                        std::chrono::seconds patience) {
  const auto deadline = std::chrono::steady_clock::now() + patience;
  for (bool is_first = true;; is_first = false) {
    CIRCULA_TRY(const auto answer,
                api::as<api::Entitlements>(ask_entitlements(client, {&id, 1}, {}, Freshness::kCurrent)));
    const auto entitlement = answer.entitlements().front();
    auto allowed = check_allowed(entitlement.files());
    if (!allowed && allowed.error().code == Code::E_SCOPE_EXCEEDS && entitlement.api().allowed())
      return error(Code::E_SCOPE_EXCEEDS,
                   UserMessage("{} is for an API, not a file; create a key with `circula token {}`", id, id));
    if (allowed) return entitlement.json();
    if (allowed.error().code != Code::E_NOT_DELIVERED || !id.starts_with("ct-")) return allowed.error();
    if (std::chrono::steady_clock::now() >= deadline)
      return error(Code::E_NOT_DELIVERED,
                   UserMessage("{}; ask the seller whether its connector is running and has the file",
                               allowed.error().detail));
    if (is_first) client.context().note(tr("Waiting for the seller's connector to deliver"));
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  }
}

Result<Recipient> Recipient::make(NodeClient& client, const std::string& id, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, client.context().home());
  CIRCULA_TRY(const auto chain_id, chain_of(home));
  CIRCULA_TRY(auto deal, prove_deal(client, id));
  if (deal.recipient != home.settings.oid)
    return error(Code::E_ROLE,
                 UserMessage("only {} receives the data of {}; select its home with --home or --ctx",
                             Names(client, home).described(deal.recipient), id));
  // A system key is meant for programs, and revoking it disturbs nobody's signatures.
  std::vector<std::string> usages{"system", "cdo", "officer", "finance"};
  // But it revokes only its own tokens.
  if (arguments.has("revoke-before")) std::ranges::rotate(usages, usages.begin() + 1);
  CIRCULA_TRY(auto key, active_key(client, home, arguments, usages));
  return Recipient(client, arguments, std::move(deal), chain_id, std::move(key));
}

Result<std::string> Recipient::token(Scope scope, Seconds lifetime_s, Seconds before_s) const {
  const Seconds now_s = wall_seconds();
  return sign_token({deal_.id, scope, now_s, now_s + lifetime_s, before_s}, chain_id_, key_);
}

Result<node::HttpClient*> Recipient::connector() {
  if (connector_) return &*connector_;
  node::HttpClientOptions options;
  CIRCULA_TRY(options.url, arguments_->has("connector") ? connector_origin(arguments_->text("connector"))
                                                        : find_connector(*client_, deal_));
  options.timeout = std::chrono::seconds(70);  // the connector may have to hash the file again
  options.body_bytes_max = std::size_t{1} << 20;
  CIRCULA_TRY(connector_, node::HttpClient::make(std::move(options)));
  return &*connector_;
}

// A folder takes thousands of requests, and a hardware key may ask for each signature.
Result<node::HttpHeaders> Recipient::authorisation() {
  if (wall_seconds() >= renew_token_s_) {
    CIRCULA_TRY(access_token_, token(Scope::kAccess, kRequestTokenSeconds));
    renew_token_s_ = wall_seconds() + kRequestTokenSeconds / 5;
  }
  return node::HttpHeaders{{"Authorization", "Bearer " + access_token_}};
}

Result<boost::json::object> Recipient::access() {
  CIRCULA_TRY(auto* http, connector());
  CIRCULA_TRY(const auto headers, authorisation());
  return connector_answer(http->get("/v1/access", headers));
}

Result<bool> Recipient::revoke(Seconds before_s) {
  CIRCULA_TRY(auto* http, connector());
  CIRCULA_TRY(const auto text, token(Scope::kRevoke, kRequestTokenSeconds, before_s));
  CIRCULA_TRY(const auto answer,
              connector_answer(http->post("/v1/revocations", "", "", {{"Authorization", "Bearer " + text}})));
  return flag_at(answer, "own_only");
}

bool Recipient::wants_folder(const boost::json::object& access) const {
  return access.contains("folder") && (arguments_->has("revision") || !chosen_file(access));
}

Result<boost::json::object> Recipient::chosen_file(const boost::json::object& access) const {
  std::uint64_t last = 0;
  for (const auto& [n, delivery] : deal_.deliveries) {
    if (deal_.delivered_file(n) != nullptr) last = n;
  }
  CIRCULA_TRY(const auto wanted, arguments_->number("milestone", last));
  for (const api::OfferedFile& item : api::Access(access).files()) {
    if (item.milestone() != wanted) continue;
    CIRCULA_TRY(check_file_name(item.name()));
    return item.json();
  }
  if (std::ranges::count(api::Access(access).withdrawn(), wanted) != 0) return withdrawn_file();
  return error(
      Code::E_NOT_DELIVERED,
      UserMessage(
          "the connector offers no file for milestone {} of {}; check --milestone, or contact the provider",
          wanted, deal_.id));
}

std::string file_path_of(const boost::json::object& file) {
  return fmt::format("{}/{}", number_at(file, "milestone"), percent_encoded(text_at(file, "name")));
}

Error connector_refusal(const node::HttpReply& reply) {
  if (!reply.headers.contains("circula-code"))
    return error(Code::E_UNAVAILABLE, UserMessage("the connector's address returned HTTP {}; check it with "
                                                  "the provider, and pass another with --connector",
                                                  reply.status));
  Error refusal = error_of_problem(reply.status, reply.body);
  if (refusal.code == Code::E_EXPIRED) refusal.code = Code::E_NOT_FOUND;  // its advice is about drafts
  if (refusal.code == Code::E_UNAVAILABLE || refusal.code == Code::E_QUOTA || refusal.code == Code::E_SESSION)
    refusal.detail = UserMessage("{}; try again, or contact the provider", refusal.detail);
  return refusal;
}

Error connector_failure(const Error& failure) {
  if (failure.field == "proxy") return failure;
  return error(failure.code, UserMessage("the connector cannot be reached: {}; try again, or ask the "
                                         "provider for its address and pass it with --connector",
                                         failure.detail));
}

}  // namespace circula::cli::connector
