// The browsers that site accounts remember, and their attempts at passwords.
//
// A `device` or `proof` is the SHA-256 of the client's value, in hex, so a copy of the store signs nobody in.
#pragma once

#include "services/portal/accounts.h"

namespace circula::cli::portal {

struct NewDevice {
  std::string device, keys, name;
};

// These read members of a body.
[[nodiscard]] Result<std::string> hashed_secret(const boost::json::object& body, std::string_view name);
[[nodiscard]] Result<std::string> sealed_keys(const boost::json::object& body, std::string_view name,
                                              Text kind = Text::kRequired);
[[nodiscard]] Result<NewDevice> parse_successor(const boost::json::object& body);

// Counts as a use of the device. E_SESSION.
[[nodiscard]] Result<SiteAccount> remembering_account(Sql& sql, const std::string& device);
// The account that the password opens for a remembered, or else a confirmed, device. Call it in write_attempt().
[[nodiscard]] Result<SiteAccount> unlock_account(Sql& sql, const std::string& device,
                                                 const std::string& proof);
[[nodiscard]] Result<void> replace_device(const Site& site, Sql& sql, const SiteAccount& account,
                                          const std::string& device, const NewDevice& successor);
// With its confirmation.
void forget_device(Sql& sql, const std::string& device);
// Refuses the portal tokens that the account's keys have signed so far. Its remaining devices sign new ones.
void end_tokens(Sql& sql, const std::string& account);
void forget_unused_devices(Sql& sql);

}  // namespace circula::cli::portal
