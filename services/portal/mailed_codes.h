// Mailed codes, which confirm that a browser's user reads an address (docs/reference/portal.md, "Site limits").
//
// Anybody can call these for any address, so only the mail's text depends on whether it has an account.
// Addresses are in lower case.
#pragma once

#include "services/portal/call.h"

namespace circula::cli::portal {

struct Confirmation {
  std::string mail, salt;
};

void mail_code(Sql& sql, const std::string& mail, const std::string& language);
// Returns the address's salt. Call it in write_attempt().
[[nodiscard]] Result<std::string> confirm_address(Sql& sql, const std::string& device,
                                                  const std::string& mail, const std::string& code);
[[nodiscard]] std::optional<Confirmation> find_confirmation(Sql& sql, const std::string& device);
[[nodiscard]] Error unconfirmed_address();
// Also bounds the tables that strangers can fill.
void forget_expired_codes(Sql& sql);

}  // namespace circula::cli::portal
