#include "services/portal/devices.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "services/portal/mailed_codes.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kDeviceLifetimeMs = 30 * kDayMs;
constexpr int kDevicesMax = 20, kWrongProofsInRowMax = 10, kWrongProofsPerDayMax = 30;

Error wrong_password(Sql& sql, const std::string& device, std::int64_t attempts) {
  if (attempts < kWrongProofsInRowMax) return error(Code::E_REQUEST, "the password is wrong", "proof");
  forget_device(sql, device);
  return error(Code::E_REQUEST, "too many wrong passwords; sign in again with a new mailed code", "proof");
}

Result<SiteAccount> unlock_by_address(Sql& sql, const std::string& device, const std::string& mail,
                                      const std::string& proof) {
  const std::int64_t time_ms = now_ms();
  sql.run("UPDATE codes SET wrong_proofs = 0, proofs_end_ms = ? WHERE mail = ? AND proofs_end_ms <= ?",
          time_ms + kDayMs, mail, time_ms);
  if (const std::int64_t end_ms =
          sql.number("SELECT proofs_end_ms FROM codes WHERE mail = ? AND wrong_proofs >= ?", mail,
                     kWrongProofsPerDayMax))
    return exceeded("too many wrong passwords today; use a device that is signed in, or retry tomorrow",
                    static_cast<std::uint64_t>(end_ms - time_ms));
  const std::int64_t attempts = sql.number(
      "UPDATE confirmations SET attempts = attempts + 1 WHERE device = ? RETURNING attempts", device);
  const auto ids = sql.texts("SELECT id FROM accounts WHERE mail = ? AND proof = ? ORDER BY is_approved DESC",
                             mail, proof);
  if (ids.empty()) {
    sql.run("UPDATE codes SET wrong_proofs = wrong_proofs + 1 WHERE mail = ?", mail);
    return wrong_password(sql, device, attempts);
  }
  sql.run("UPDATE confirmations SET attempts = 0 WHERE device = ?", device);
  return *find_account(sql, ids.front());
}

}  // namespace

Result<std::string> hashed_secret(const boost::json::object& body, std::string_view name) {
  const std::string text = text_at(body, name);
  CIRCULA_TRY(check_hex(text, 32, name));
  return crypto::to_hex(crypto::sha256(*crypto::from_hex(text)).view());
}

Result<std::string> sealed_keys(const boost::json::object& body, std::string_view name, Text kind) {
  CIRCULA_TRY(auto text, text_of(body, name, 2048, kind));
  if (crypto::from_base64url(text)) return text;
  return error(Code::E_REQUEST, UserMessage("{} must be in base64url, without padding", name),
               std::string(name));
}

Result<NewDevice> parse_successor(const boost::json::object& body) {
  NewDevice successor;
  CIRCULA_TRY(successor.device, hashed_secret(body, "successor"));
  CIRCULA_TRY(successor.keys, sealed_keys(body, "device_keys", Text::kOptional));
  CIRCULA_TRY(successor.name, text_of(body, "name", 100, Text::kOptional));
  return successor;
}

Result<SiteAccount> remembering_account(Sql& sql, const std::string& device) {
  forget_unused_devices(sql);
  const auto ids =
      sql.texts("UPDATE devices SET used_ms = ? WHERE device = ? RETURNING account", now_ms(), device);
  if (ids.empty()) return error(Code::E_SESSION, "this device is signed out; sign in again");
  return *find_account(sql, ids.front());
}

// A correct password writes too. Otherwise a full disk would permit unlimited guesses.
Result<SiteAccount> unlock_account(Sql& sql, const std::string& device, const std::string& proof) {
  auto account = remembering_account(sql, device);
  if (!account) {
    const auto confirmation = find_confirmation(sql, device);
    if (!confirmation) return account;
    return unlock_by_address(sql, device, confirmation->mail, proof);
  }
  const std::int64_t attempts =
      sql.number("UPDATE devices SET attempts = attempts + 1 WHERE device = ? RETURNING attempts", device);
  if (sql.number("SELECT proof = ? FROM accounts WHERE id = ?", proof, account->id) == 0)
    return wrong_password(sql, device, attempts);
  sql.run("UPDATE devices SET attempts = 0 WHERE device = ?", device);
  return account;
}

Result<void> replace_device(const Site& site, Sql& sql, const SiteAccount& account, const std::string& device,
                            const NewDevice& successor) {
  if (successor.keys.empty() != (account.oid == site.oid))
    return error(Code::E_REQUEST, "device_keys must be empty for the operator's clerks, and only for them",
                 "device_keys");
  forget_device(sql, device);
  forget_device(sql, successor.device);
  sql.run(
      "DELETE FROM devices WHERE device IN "
      "(SELECT device FROM devices WHERE account = ? ORDER BY used_ms DESC LIMIT -1 OFFSET ?)",
      account.id, kDevicesMax - 1);
  sql.run("INSERT INTO devices VALUES (?, ?, ?, ?, ?, 0)", successor.device, account.id, successor.keys,
          successor.name, now_ms());
  return {};
}

void forget_device(Sql& sql, const std::string& device) {
  sql.run("DELETE FROM devices WHERE device = ?", device);
  sql.run("DELETE FROM confirmations WHERE device = ?", device);
}

void end_tokens(Sql& sql, const std::string& account) {
  sql.run(
      "INSERT OR REPLACE INTO ended_tokens SELECT value ->> 'public_key', ? FROM accounts, json_each(keys) "
      "WHERE accounts.id = ?",
      now_ms() / 1000, account);
}

void forget_unused_devices(Sql& sql) {
  sql.run("DELETE FROM devices WHERE used_ms < ?", now_ms() - kDeviceLifetimeMs);
}

}  // namespace circula::cli::portal
