// The site account that comes with an application (docs/reference/portal.md, "Accounts").
#pragma once

#include "services/portal/application_form.h"
#include "services/portal/devices.h"

namespace circula::cli::portal {

struct AccountForm {
  std::string device, proof, vault;
  NewDevice successor;
};

// Reads the body's `account`, if it has one, and checks it against the ledger.
[[nodiscard]] Result<std::optional<AccountForm>> check_account_form(const Call& call,
                                                                    const boost::json::object& body,
                                                                    const ApplicationForm& form);

// One of these precedes saving the application `id`, in the same write_attempt(). If it has an account, they add
// `site` and `revokes` to the form.
[[nodiscard]] Result<void> create_account(const Site& site, Sql& sql, const std::string& id,
                                          ApplicationForm& form, const AccountForm& account);
[[nodiscard]] Result<void> keep_account(Sql& sql, const std::string& id, ApplicationForm& form);

}  // namespace circula::cli::portal
