#include "services/portal/mailed_codes.h"

#include <sodium/randombytes.h>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

constexpr std::int64_t kCodeLifetimeMs = 600'000;
constexpr int kMailingsMax = 3, kGuessesMax = 5, kWrongCodesMax = 20, kStrangersRowsMax = 100'000;

constexpr std::int64_t kMailboxCodesMax = 6;
constexpr int kLastingCode = 1'000'000'000;  // its `mailings`
constexpr const char* kAllStrangers = "strangers";

// Returns the day's count, with this one.
std::int64_t count_code(Sql& sql, const std::string& name) {
  sql.run("DELETE FROM code_counts WHERE name = ? AND end_ms <= ?", name, now_ms());
  return sql.number(
      "INSERT INTO code_counts VALUES (?, 1, ?) ON CONFLICT DO UPDATE SET count = count + 1 RETURNING count",
      name, now_ms() + kDayMs);
}
// A digest, so that an erased address leaves no trace.
std::string counter_of(std::string_view kind, const std::string& mail) {
  return std::string(kind) + "/" + crypto::to_hex(crypto::sha256(mail).view());
}

std::string random_digits(std::size_t count) {
  std::string digits(count, '0');
  for (char& digit : digits) digit = static_cast<char>('0' + randombytes_uniform(10));
  return digits;
}

// Empty if there is none.
std::string current_code(Sql& sql, const std::string& mail) {
  const auto codes = sql.texts("SELECT code FROM codes WHERE mail = ? AND expires_ms > ?", mail, now_ms());
  return codes.empty() ? "" : codes.front();
}

std::string new_code(Sql& sql, const std::string& mail, bool lasts_a_day) {
  const bool is_under_attack =
      sql.number("SELECT wrong_codes >= ? AND codes_end_ms > ? FROM codes WHERE mail = ?", kWrongCodesMax,
                 now_ms(), mail) != 0;
  std::string code = random_digits(is_under_attack || lasts_a_day ? 16 : 6);
  sql.run(
      "INSERT INTO codes (mail, code, expires_ms) VALUES (?1, ?2, ?3) "
      "ON CONFLICT DO UPDATE SET code = ?2, expires_ms = ?3, mailings = 0",
      mail, code, now_ms() + (lasts_a_day ? kDayMs : kCodeLifetimeMs));
  sql.run("DELETE FROM guesses WHERE mail = ?", mail);
  return code;
}

void count_wrong_code(Sql& sql, const std::string& mail) {
  const std::int64_t end_ms = now_ms() + kDayMs;
  sql.run("UPDATE codes SET wrong_codes = 0, codes_end_ms = ? WHERE mail = ? AND codes_end_ms <= ?", end_ms,
          mail, now_ms());
  if (sql.number("UPDATE codes SET wrong_codes = wrong_codes + 1 WHERE mail = ? RETURNING wrong_codes",
                 mail) == kWrongCodesMax)
    sql.run("UPDATE codes SET code = '', codes_end_ms = ? WHERE mail = ?", end_ms, mail);
}

std::string salt_of_address(Sql& sql, const std::string& mail) {
  if (const auto salts = sql.texts("SELECT salt FROM accounts WHERE mail = ?", mail); !salts.empty())
    return salts.front();
  const std::string key = sql.texts("SELECT max(secret) FROM salt_key").front();
  return crypto::to_hex(crypto::hmac_sha256(crypto::as_bytes(key), crypto::as_bytes(mail)).view())
      .substr(0, 32);
}

}  // namespace

std::string mailbox_of(const std::string& mail) {
  const std::size_t at = mail.find('@');
  return mail.substr(0, std::min(mail.find('+'), at)) + mail.substr(at);
}

std::uint64_t new_codes_left(const Config& config, Sql& sql) {
  const auto sent = static_cast<std::uint64_t>(
      sql.number("SELECT count FROM code_counts WHERE name = ? AND end_ms > ?", kAllStrangers, now_ms()));
  return config.new_codes_per_day - std::min(sent, config.new_codes_per_day);
}

bool mail_code(const Config& config, Sql& sql, const CodeRequest& request) {
  const std::string& mail = request.mail;
  const bool is_busy_network =
      std::cmp_greater(count_code(sql, "network/" + request.network), 3 * config.applications_per_day);
  const bool is_busy_mailbox = count_code(sql, counter_of("mailbox", mailbox_of(mail))) > kMailboxCodesMax;
  const bool is_open = !is_busy_network && !is_busy_mailbox && new_codes_left(config, sql) != 0;
  const bool is_customer = sql.number("SELECT 1 FROM accounts WHERE mail = ? AND is_approved", mail) != 0;
  if (!is_open && !is_customer) return false;

  // A flood must not lock a customer out, so it ends with one code that lasts.
  const bool lasts_a_day = count_code(sql, counter_of("address", mail)) > kMailboxCodesMax;
  std::string code = current_code(sql, mail);
  if (lasts_a_day && !code.empty() &&
      sql.number("SELECT mailings >= ? FROM codes WHERE mail = ?", kLastingCode, mail) != 0)
    return is_open;
  if (lasts_a_day || code.empty()) code = new_code(sql, mail, lasts_a_day);
  if (sql.number("UPDATE codes SET mailings = mailings + ? WHERE mail = ? RETURNING mailings",
                 lasts_a_day ? kLastingCode : 1, mail) > kMailingsMax &&
      !lasts_a_day)
    return is_open;
  if (!is_customer) count_code(sql, kAllStrangers);

  const bool is_known = sql.number("SELECT 1 FROM accounts WHERE mail = ?", mail) != 0;
  const auto text = [&] {
    return tr("Your verification code") + "\n\n" + code + "\n\n" +
           (lasts_a_day ? tr("Many codes were requested for this address, so this one lasts a day, and no "
                             "other follows until you use it. Never give it to anybody.")
                        : tr("It expires 10 minutes after your first request. Never give it to anybody. If "
                             "you did not request it, ignore this mail.")) +
           (is_known
                ? ""
                : "\n" + tr("This address has no site account yet. You can apply for one with this code."));
  };
  // A new channel has no delay, and a customer's code is the most urgent mail.
  const std::string party = kCodeRecipient + mail;
  sql.run("DELETE FROM recipients WHERE party = ?", party);
  notify_person(sql, kCodeRecipient, mail, request.language, {text, ""});
  if (is_customer) sql.run("UPDATE channels SET due_ms = 0 WHERE party = ?", party);
  return is_open;
}

Result<std::string> confirm_address(Sql& sql, const std::string& device, const std::string& mail,
                                    const std::string& code) {
  if (sql.number("INSERT INTO guesses VALUES (NULL, ?, ?, 1, ?) ON CONFLICT DO UPDATE SET attempts = "
                 "attempts + 1 RETURNING attempts",
                 mail, device, now_ms() + kCodeLifetimeMs) > kGuessesMax)
    return error(Code::E_REQUEST, "too many wrong codes; request a new code in 10 minutes", "code");
  // Comparing digests takes a time that reveals no digit.
  const std::string expected = current_code(sql, mail);
  if (expected.empty() || crypto::sha256(device + code) != crypto::sha256(device + expected)) {
    count_wrong_code(sql, mail);
    return error(Code::E_REQUEST,
                 "the code is wrong or has expired; check the latest mail, or request a new code", "code");
  }
  sql.run("UPDATE codes SET code = '' WHERE mail = ?", mail);
  sql.run("DELETE FROM code_counts WHERE name IN (?, ?)", counter_of("address", mail),
          counter_of("mailbox", mailbox_of(mail)));
  std::string salt = salt_of_address(sql, mail);
  sql.run("INSERT OR REPLACE INTO confirmations VALUES (NULL, ?, ?, ?, 0, ?)", device, mail, salt,
          now_ms() + kHourMs);
  return salt;
}

// An account that has moved to the address since has another salt, which voids the confirmation.
std::optional<Confirmation> find_confirmation(Sql& sql, const std::string& device) {
  auto row = sql.query(
      "SELECT * FROM confirmations own WHERE device = ? AND expires_ms > ? "
      "AND NOT EXISTS (SELECT 1 FROM accounts WHERE mail = own.mail AND salt != own.salt)",
      device, now_ms());
  if (!row.executeStep()) return std::nullopt;
  return Confirmation{text_in(row, "mail"), text_in(row, "salt")};
}

Error unconfirmed_address() {
  return error(Code::E_SESSION,
               "the mail address has not been confirmed in the last hour; request a new code");
}

void forget_expired_codes(Sql& sql) {
  const std::int64_t time_ms = now_ms();
  sql.run("DELETE FROM guesses WHERE expires_ms < ? OR id <= (SELECT max(id) FROM guesses) - ?", time_ms,
          kStrangersRowsMax);
  sql.run("DELETE FROM confirmations WHERE expires_ms < ? OR id <= (SELECT max(id) FROM confirmations) - ?",
          time_ms, kStrangersRowsMax);
  sql.run("DELETE FROM code_counts WHERE end_ms <= ?", time_ms);
  // A row outlives its confirmations, and a flood of other addresses does not reset an account's counters.
  sql.run(
      "DELETE FROM codes WHERE max(expires_ms + ?, codes_end_ms, proofs_end_ms) < ? "
      "OR id <= (SELECT max(id) FROM codes) - ? AND mail NOT IN (SELECT mail FROM accounts)",
      kHourMs, time_ms, kStrangersRowsMax);
  sql.run(
      "DELETE FROM recipients WHERE party GLOB ? AND NOT EXISTS (SELECT 1 FROM channels "
      "JOIN codes ON mail = address WHERE party = recipients.party AND expires_ms > ?)",
      kCodeRecipient + std::string("*"), time_ms);
}

}  // namespace circula::cli::portal
