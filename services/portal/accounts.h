// Site accounts, and how long they live (docs/reference/portal.md, "Accounts").
//
// Invariants
//  1. an address has at most one approved and one unapproved account, with the same organisation and salt;
//  2. an unapproved account has an application, whose approval or erasure it follows by the triggers in schema.cpp.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

struct SiteAccount {
  std::string id;  // its application's
  std::string mail, name, language, oid, salt, vault;
  boost::json::array keys;  // of {public_key, usage}
  bool is_approved = false;
};

[[nodiscard]] std::optional<SiteAccount> find_account(Sql& sql, const std::string& id);
// Whether this application or organisation uses the site.
[[nodiscard]] bool has_account(const Config& config, Sql& sql, const std::string& party);

void mail_owner(Sql& sql, const SiteAccount& account, const std::function<std::string()>& text);
// `event` must contain no user's text, because the mail goes on to mention the recovery code.
void warn_owner(Sql& sql, const SiteAccount& account, const std::function<std::string()>& event);
void erase_unapproved_account(Sql& sql, const std::string& mail);

// E_ROLE for an institution other than the operator.
[[nodiscard]] Result<void> check_eligible(const Site& site, Nodes& nodes, const std::string& oid);
// E_ROLE if the caller's key is one that devices open without a password.
[[nodiscard]] Result<void> refuse_device_key(const Call& call);

// These bring accounts up to date with the ledger, which approves or deletes them. The first covers the addresses
// that know this device; the second a few accounts that it has not checked lately.
[[nodiscard]] Result<void> settle_accounts_of(Site& site, const std::string& device);
[[nodiscard]] Result<void> settle_some_accounts(Site& site, Nodes& nodes);

}  // namespace circula::cli::portal
