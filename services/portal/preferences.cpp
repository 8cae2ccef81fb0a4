#include "services/portal/preferences.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/text/document_text.h"
#include "ledger/members/identity.pb.h"
#include "node/messages/message_json.h"
#include "node/messages/stored_text.h"
#include "node/runtime/clock.h"
#include "services/portal/accounts.h"
#include "services/portal/application_form.h"
#include "services/portal/closures.h"
#include "services/portal/notice_queue.h"
#include "services/portal/notices.h"
#include "services/portal/robots.h"

namespace circula::cli::portal {
namespace {

constexpr std::size_t kChannelsMax = 8;

struct WantedChannel {
  std::optional<std::int64_t> id;  // of one to keep
  std::string kind = {}, address = {}, secret = {};
};

Result<void> check_enabled(const Config& config, const std::string& kind) {
  if (std::ranges::count(config.channel_kinds(), kind) != 0) return {};
  return error(Code::E_SCOPE, UserMessage("the portal's operator has not enabled {}", kind), "channels");
}

Result<WantedChannel> parse_channel(const Config& config, const boost::json::value& item) {
  if (object_in(item).contains("id")) {
    CIRCULA_TRY(const auto kept, object_with(&item, {"id"}, "channels"));
    CIRCULA_TRY(const auto id, integer_of(kept, "id", 1, INT64_MAX));
    return WantedChannel{id.value_or(0)};
  }
  CIRCULA_TRY(const auto given, object_with(&item, {"kind", "address", "secret"}, "channels"));
  WantedChannel channel;
  CIRCULA_TRY(channel.kind, choice_of(given, "kind", {"mail", "wecom", "dingtalk", "feishu"}));
  CIRCULA_TRY(channel.address, text_of(given, "address", 500));
  CIRCULA_TRY(channel.secret, text_of(given, "secret", 200, Text::kOptional));
  CIRCULA_TRY(check_enabled(config, channel.kind));
  if (!channel.secret.empty() && (channel.kind == kMail || channel.kind == "wecom"))
    return error(Code::E_REQUEST, UserMessage("a {} channel has no secret", channel.kind), "secret");
  if (channel.kind != kMail) {
    CIRCULA_TRY(check_webhook(config, channel.kind, channel.address));
  } else if (!is_mail_address(channel.address)) {
    return error(Code::E_REQUEST, "expected one address, such as name@example.org", "address");
  }
  return channel;
}

// A webhook's URL is its credential.
std::string shortened_webhook(const std::string& url) {
  return fmt::format("{}/…{}", url.substr(0, url.find('/', url.find("//") + 2)), url.substr(url.size() - 4));
}

boost::json::object preferences_view(const Config& config, Sql& sql, const std::string& oid) {
  boost::json::object view{{"language", "zh"}, {"immediate", true}, {"summary_hour", nullptr}};
  if (auto row = sql.query("SELECT * FROM recipients WHERE party = ?", oid); row.executeStep()) {
    view["language"] = text_in(row, "language");
    view["immediate"] = number_in(row, "immediate") != 0;
    if (!row.isColumnNull("summary_hour")) view["summary_hour"] = number_in(row, "summary_hour");
  }
  boost::json::array channels;
  for (auto row = sql.query("SELECT * FROM channels WHERE party = ? ORDER BY id", oid); row.executeStep();) {
    const std::string kind = text_in(row, "kind"), address = text_in(row, "address");
    boost::json::object channel{{"id", number_in(row, "id")},
                                {"kind", kind},
                                {"address", kind == kMail ? address : shortened_webhook(address)}};
    const auto enabled = check_enabled(config, kind);
    const UserMessage failure =
        enabled ? node::identify_stored(text_in(row, "error")) : enabled.error().detail;
    if (!failure.empty()) {
      channel["error"] = failure.text();
      channel["message"] = node::message_json(failure);
    }
    channels.push_back(std::move(channel));
  }
  view["channels"] = std::move(channels);
  return view;
}

// Any writing key can remove a channel, so its last notice names that key.
void remove_channel(Sql& sql, const Caller& caller, std::int64_t id) {
  const std::string owner = owner_of_removed_channels(caller.oid);
  sql.run(
      "INSERT INTO recipients (party, name, language) SELECT ?, name, language FROM recipients WHERE party = "
      "? "
      "ON CONFLICT DO UPDATE SET name = excluded.name, language = excluded.language",
      owner, caller.oid);
  sql.run("DELETE FROM notices WHERE channel = ?", id);
  sql.run("UPDATE channels SET party = ? WHERE id = ?", owner, id);
  const auto text = [&] {
    return tr("Notices will no longer be sent to this address") + "\n" +
           tr("The key {} removed it. If you did not expect this, check your organisation's keys and notice "
              "settings.",
              caller.key.substr(0, 16));
  };
  notify(sql, owner, {text, "#/settings/notices"}, id);
}

// A channel with a known address keeps its waiting notices, and retries them at once.
Result<void> replace_channels(Sql& sql, const Caller& caller, const std::vector<WantedChannel>& wanted) {
  const std::string& oid = caller.oid;
  retry_now(sql, oid);
  std::set<std::string> kept;
  for (const WantedChannel& channel : wanted) {
    std::int64_t id =
        sql.number("SELECT id FROM channels WHERE party = ? AND (id = ? OR kind = ? AND address = ?)", oid,
                   channel.id, channel.kind, channel.address);
    if (channel.id && id == 0)
      return error(Code::E_NOT_FOUND, "a channel has been removed meanwhile; reload the preferences",
                   "channels");
    if (id == 0) {
      sql.run("DELETE FROM channels WHERE party = ? AND address = ? AND secret = ?",
              owner_of_removed_channels(oid), channel.address, channel.secret);
      id = add_channel(sql, oid, channel.kind, channel.address, channel.secret);
      notify(sql, oid, {[] { return tr("Notices will be sent to this address"); }, "#/settings/notices"}, id);
    }
    if (!channel.id) sql.run("UPDATE channels SET secret = ? WHERE id = ?", channel.secret, id);
    kept.insert(std::to_string(id));
  }
  for (const std::string& id : sql.texts("SELECT id FROM channels WHERE party = ?", oid)) {
    if (!kept.contains(id)) remove_channel(sql, caller, std::stoll(id));
  }
  return {};
}

Answer get_preferences(const Call& call) {
  return call.site.store.read([&](Sql& sql) -> Answer {
    return json_response(preferences_view(call.site.config, sql, call.caller.oid));
  });
}

Answer post_preferences(const Call& call) {
  const std::string& oid = call.caller.oid;
  // Silence accepts a delivery, so whoever can stop the notices can spend the organisation's money.
  if (call.caller.usage != "officer" && call.caller.usage != "cdo")
    return error(Code::E_ROLE, "only an officer or CDO key can change the notices; sign in with one");
  CIRCULA_TRY(auto body, call.body({"language", "immediate", "summary_hour", "channels"}));
  body.insert({{"language", "zh"}, {"immediate", true}});
  CIRCULA_TRY(const auto language, choice_of(body, "language", {"zh", "en"}));
  CIRCULA_TRY(const auto summary_hour, integer_of(body, "summary_hour", 0, 23));
  if (!body["immediate"].is_bool())
    return error(Code::E_REQUEST, "immediate must be true or false", "immediate");
  const bool is_immediate = flag_at(body, "immediate");
  if (!is_immediate && !summary_hour)
    return error(Code::E_REQUEST, "choose immediate notices, a daily summary or both", "summary_hour");
  if (!body["channels"].is_array() || array_at(body, "channels").size() > kChannelsMax)
    return error(Code::E_REQUEST, UserMessage("channels must be a list of at most {}", kChannelsMax),
                 "channels");
  std::vector<WantedChannel> channels;
  for (const boost::json::value& item : array_at(body, "channels")) {
    CIRCULA_TRY(auto channel, parse_channel(call.site.config, item));
    channels.push_back(std::move(channel));
  }
  CIRCULA_TRY(const auto organisation, call.read<ledger::proto::OrgState>("org/" + oid));
  std::string roles;
  for (const int kind : organisation.kinds())
    roles += enum_name(kind, ledger::proto::OrgKind_descriptor()) + " ";
  CIRCULA_TRY(call.site.preference_quota.take(oid, node::mono_ms()));
  std::set<std::string> removed;
  CIRCULA_TRY(auto response, call.site.store.write([&](Sql& sql) -> Answer {
    const auto addresses = [&] { return sql.texts("SELECT address FROM channels WHERE party = ?", oid); };
    for (const std::string& address : addresses()) removed.insert(address);
    sql.run(
        "INSERT INTO recipients VALUES (?1, ?2, ?3, ?4, ?5, ?6, 0) "
        "ON CONFLICT DO UPDATE SET name = ?2, language = ?3, roles = ?4, immediate = ?5, summary_hour = ?6",
        oid, organisation.profile().name(), language, roles, is_immediate, summary_hour);
    CIRCULA_TRY(replace_channels(sql, call.caller, channels));
    for (const std::string& address : addresses()) removed.erase(address);
    return json_response(preferences_view(call.site.config, sql, oid));
  }));
  for (const std::string& address : removed) {
    CIRCULA_TRY(list_closure(call.site.store, kClosedChannel, channel_digest(oid, address)));
  }
  return response;
}

Answer list_key_names(const Call& call) {
  return call.site.store.read([&](Sql& sql) -> Answer {
    std::map<std::string, std::string> names;
    if (call.caller.oid == call.site.oid) names = call.site.config.staff;
    for (auto row = sql.query("SELECT * FROM key_names WHERE oid = ?", call.caller.oid); row.executeStep();)
      names.emplace(text_in(row, "public_key"), text_in(row, "name"));
    boost::json::array keys;
    for (const auto& [key, name] : names)
      keys.push_back(boost::json::object{{"public_key", key}, {"name", name}});
    boost::json::array accounts;
    for (const std::string& id :
         sql.texts("SELECT id FROM accounts WHERE oid = ? AND is_approved", call.caller.oid)) {
      const SiteAccount account = *find_account(sql, id);
      accounts.push_back(
          boost::json::object{{"name", account.name}, {"mail", account.mail}, {"keys", account.keys}});
    }
    return json_response({{"keys", std::move(keys)}, {"accounts", std::move(accounts)}});
  });
}

Answer name_key(const Call& call) {
  const std::string &key = call.request.params.at("key"), &oid = call.caller.oid;
  CIRCULA_TRY(check_hex(key, 32, "key"));
  CIRCULA_TRY(const auto state, call.read<ledger::proto::KeyState>("key/" + key));
  if (state.oid() != oid) return not_party();
  if (key != call.caller.key && call.caller.usage != "officer")
    return error(Code::E_ROLE, "only an officer key can name another key");
  if (call.site.config.staff.contains(key))
    return error(Code::E_STATE,
                 "this name is set in the deployment's description; ask its operator to change it");
  CIRCULA_TRY(refuse_device_key(call));
  CIRCULA_TRY(const auto body, call.body({"name"}));
  CIRCULA_TRY(const auto name, text_of(body, "name", kKeyNameBytesMax, Text::kOptional));
  return call.site.store.write([&](Sql& sql) -> Answer {
    sql.run("DELETE FROM key_names WHERE oid = ? AND public_key = ?", oid, key);
    if (!name.empty()) sql.run("INSERT INTO key_names VALUES (?, ?, ?)", oid, key, name);
    return no_content();
  });
}

}  // namespace

std::vector<PortalRoute> preference_routes() {
  return {{node::Method::get, "/v1/preferences", Need::kMember, &get_preferences},
          {node::Method::post, "/v1/preferences", Need::kWriter, &post_preferences},
          {node::Method::get, "/v1/keys", Need::kMember, &list_key_names},
          {node::Method::post, "/v1/keys/{key}", Need::kWriter, &name_key}};
}

}  // namespace circula::cli::portal
