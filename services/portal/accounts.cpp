#include "services/portal/accounts.h"

#include <fmt/format.h>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "ledger/members/identity.h"
#include "services/portal/applications.h"
#include "services/portal/erasure.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

enum class KeyLife : std::uint8_t { kUnregistered, kEnded, kUsable /* now or later */ };

// Never from the cache, because the result can delete an account.
Result<KeyLife> life_of_key(Nodes& nodes, const std::string& key, const std::string& oid) {
  const auto subject = nodes.get("/v1/subjects/key/" + key);
  if (!subject && subject.error().code == Code::E_NOT_FOUND) return KeyLife::kUnregistered;
  if (!subject) return ledger_unreachable();
  CIRCULA_TRY(const auto state, decode_subject<ledger::proto::KeyState>(*subject));
  if (state.oid() != oid || state.revoked_at_s() != 0) return KeyLife::kEnded;
  if (state.not_after_s() == 0) return KeyLife::kUsable;
  const auto clock = api::as<api::LedgerTime>(nodes.get("/v1/clock"));
  if (!clock) return ledger_unreachable();
  return static_cast<std::int64_t>(clock->ledger_time_ms()) / 1000 < state.not_after_s() ? KeyLife::kUsable
                                                                                         : KeyLife::kEnded;
}

Result<bool> has_usable_key(Nodes& nodes, const SiteAccount& account) {
  std::vector<std::string> keys;
  for (const boost::json::value& key : account.keys) keys.push_back(text_at(object_in(key), "public_key"));
  CIRCULA_TRY(
      const auto readers,
      api::as<api::Readers>(nodes.get_or_recent(fmt::format("/v1/readers?keys={}", fmt::join(keys, ",")))));
  for (const auto& key : readers.keys()) {
    if (key.active() && key.oid() == account.oid) return true;
  }
  KeyLife best = KeyLife::kUnregistered;
  for (const std::string& key : keys) {
    CIRCULA_TRY(const KeyLife life, life_of_key(nodes, key, account.oid));
    best = std::max(best, life);
  }
  // A new member's officer key has yet to register the others.
  if (best == KeyLife::kUnregistered) {
    CIRCULA_TRY(best, life_of_key(nodes, account.id, account.oid));
  }
  return best != KeyLife::kEnded;
}

Result<void> settle_account(Site& site, Nodes& nodes, const std::string& id) {
  CIRCULA_TRY(const auto account, site.store.read([&](Sql& sql) -> Result<std::optional<SiteAccount>> {
    return find_account(sql, id);
  }));
  if (!account) return {};
  if (!account->is_approved) {
    CIRCULA_TRY(const auto readers, api::as<api::Readers>(nodes.get_or_recent("/v1/readers?keys=" + id)));
    if (only_key(readers).oid() != account->oid) return {};
    CIRCULA_TRY(settle_application(site, id, account->oid));
  }
  const auto eligible = check_eligible(site, nodes, account->oid);
  if (!eligible && eligible.error().code != Code::E_ROLE) return eligible.error();
  CIRCULA_TRY(const bool has_key, has_usable_key(nodes, *account));
  if (eligible && has_key) return {};
  return site.store.write([&](Sql& sql) -> Result<void> {
    sql.run("DELETE FROM accounts WHERE id = ?", id);
    return {};
  });
}

}  // namespace

std::optional<SiteAccount> find_account(Sql& sql, const std::string& id) {
  auto row = sql.query("SELECT * FROM accounts WHERE id = ?", id);
  if (!row.executeStep()) return std::nullopt;
  boost::system::error_code failed;
  const boost::json::value keys = boost::json::parse(text_in(row, "keys"), failed);
  return SiteAccount{id,
                     text_in(row, "mail"),
                     text_in(row, "name"),
                     text_in(row, "language"),
                     text_in(row, "oid"),
                     text_in(row, "salt"),
                     text_in(row, "vault"),
                     keys.is_array() ? keys.get_array() : boost::json::array(),
                     number_in(row, "is_approved") != 0};
}

bool has_account(const Config& config, Sql& sql, const std::string& party) {
  return config.has_site &&
         sql.number("SELECT 1 FROM accounts WHERE id = ?1 OR oid = ?1 AND is_approved", party) != 0;
}

void mail_owner(Sql& sql, const SiteAccount& account, const std::function<std::string()>& text) {
  notify_person(sql, kOwnerRecipient, account.mail, account.language, {text, ""});
}

void warn_owner(Sql& sql, const SiteAccount& account, const std::function<std::string()>& event) {
  const auto text = [&] {
    return event() + "\n" +
           tr("If this was not you, replace your keys at once with your organisation's recovery code, or ask "
              "its officer to revoke them.");
  };
  mail_owner(sql, account, text);
}

void erase_unapproved_account(Sql& sql, const std::string& mail) {
  for (const std::string& id : sql.texts("SELECT id FROM accounts WHERE mail = ? AND NOT is_approved", mail))
    erase_application(sql, id);
}

Result<void> check_eligible(const Site& site, Nodes& nodes, const std::string& oid) {
  if (oid == site.oid) return {};
  CIRCULA_TRY(const auto subject, nodes.get_or_recent("/v1/subjects/org/" + oid));
  CIRCULA_TRY(const auto organisation, decode_subject<ledger::proto::OrgState>(subject));
  if (std::ranges::none_of(organisation.kinds(), ledger::is_institution)) return {};
  return error(Code::E_ROLE,
               "banks, regulators and other institutions cannot have site accounts; use the signing app");
}

Result<void> refuse_device_key(const Call& call) {
  return call.site.store.read([&](Sql& sql) -> Result<void> {
    if (sql.number("SELECT 1 FROM device_system_keys WHERE public_key = ?", call.caller.key) == 0) return {};
    return error(Code::E_ROLE,
                 "a site account's system key cannot do this; enter your password to use another key");
  });
}

Result<void> settle_accounts_of(Site& site, const std::string& device) {
  CIRCULA_TRY(const auto ids, site.store.read([&](Sql& sql) -> Result<std::vector<std::string>> {
    return sql.texts(
        "SELECT id FROM accounts WHERE mail IN (SELECT mail FROM confirmations WHERE device = ?1 "
        "UNION SELECT mail FROM devices JOIN accounts ON id = account WHERE device = ?1) ORDER BY "
        "is_approved",
        device);
  }));
  for (const std::string& id : ids) {
    CIRCULA_TRY(settle_account(site, site.nodes, id));
  }
  return {};
}

Result<void> settle_some_accounts(Site& site, Nodes& nodes) {
  CIRCULA_TRY(const auto ids, site.store.write([](Sql& sql) -> Result<std::vector<std::string>> {
    return sql.texts(
        "UPDATE accounts SET checked_ms = ? WHERE id IN "
        "(SELECT id FROM accounts WHERE checked_ms < ? ORDER BY checked_ms LIMIT 4) RETURNING id",
        now_ms(), now_ms() - kHourMs);
  }));
  for (const std::string& id : ids) {
    CIRCULA_TRY(settle_account(site, nodes, id));
  }
  return {};
}

}  // namespace circula::cli::portal
