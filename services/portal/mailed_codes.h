// Mailed codes, which confirm that a browser's user reads an address (docs/reference/portal.md, "Site limits").
//
// Anybody can call these for any address, so only the mail depends on whether it has an account.
// Addresses are in lower case.
#pragma once

#include "services/portal/call.h"
#include "services/portal/config.h"

namespace circula::cli::portal {

struct Confirmation {
  std::string mail, salt;
};

struct CodeRequest {
  std::string mail, language, network;
};

// Without a tag such as +1, which reaches the same reader.
[[nodiscard]] std::string mailbox_of(const std::string& mail);
// Returns false once a daily limit is reached, whether or not that has stopped this mail.
[[nodiscard]] bool mail_code(const Config& config, Sql& sql, const CodeRequest& request);
// Today's, for addresses without an approved account.
[[nodiscard]] std::uint64_t new_codes_left(const Config& config, Sql& sql);
// Returns the address's salt. Call it in write_attempt().
[[nodiscard]] Result<std::string> confirm_address(Sql& sql, const std::string& device,
                                                  const std::string& mail, const std::string& code);
[[nodiscard]] std::optional<Confirmation> find_confirmation(Sql& sql, const std::string& device);
[[nodiscard]] Error unconfirmed_address();
// Also bounds the tables that strangers can fill.
void forget_expired_codes(Sql& sql);

}  // namespace circula::cli::portal
