// Composes notices, and queues them for a party's channels in the transaction of their cause.
//
// A notice names no amount, counterparty or message text, because mail servers and chat groups are outside the consortium.
#pragma once

#include <boost/json/object.hpp>

#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "services/portal/store.h"

namespace circula::cli::portal {

// Prefixes of the recipients of mailed codes and of warnings about a site account, and a pattern for both.
inline constexpr const char *kCodeRecipient = "site:code:", *kOwnerRecipient = "site:owner:",
                            *kPersonRecipients = "site:*";

struct Notice {
  std::function<std::string()> text;  // in the output language
  std::string link;                   // an address in the web UI, such as "#/tasks", or empty
  bool is_deferrable = false;         // left to the daily summary, if the party prefers that
};

// Enough of an id to tell objects apart. That of a purchase order is its order number.
[[nodiscard]] inline std::string brief_id(const std::string& id) { return id.substr(0, 9); }

[[nodiscard]] Notice message_notice(const std::string& thread, bool is_for_applicant);
[[nodiscard]] Notice application_notice(const std::string& id, std::string_view kind);
[[nodiscard]] Notice refund_request_notice(const std::string& order);
[[nodiscard]] Notice lower_price_notice(const std::string& order);
[[nodiscard]] Notice invoice_notice(const std::string& contract, const std::string& order);
[[nodiscard]] Notice freeze_notice(bool is_lifted);
[[nodiscard]] Notice own_freeze_notice(const std::string& order, bool is_lifted);
[[nodiscard]] Notice decision_notice(bool is_approved, bool is_on_site = false);

// Records that an event was announced. False if it already was.
[[nodiscard]] inline bool is_first_announcement(Sql& sql, const std::string& event) {
  return sql.run("INSERT OR IGNORE INTO announced VALUES (?)", event) != 0;
}
// To all of the party's channels, or only to `channel`.
void notify(Sql& sql, const std::string& party, const Notice& notice, std::int64_t channel = 0);
// Mails one of the site's users, whose recipient is `prefix` and the address.
void notify_person(Sql& sql, const char* prefix, const std::string& mail, const std::string& language,
                   const Notice& notice);
// Adds a channel to an existing recipient, and returns its id.
std::int64_t add_channel(Sql& sql, const std::string& party, std::string_view kind,
                         const std::string& address, const std::string& secret);
// For the parties whose hour has come today.
void queue_summaries(Sql& sql, std::int64_t ledger_ms);

[[nodiscard]] inline Language language_named(std::string_view name) {
  return name == "en" ? Language::kEnglish : Language::kChinese;
}

}  // namespace circula::cli::portal
