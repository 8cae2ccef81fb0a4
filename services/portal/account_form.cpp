#include "services/portal/account_form.h"

#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "services/portal/mailed_codes.h"

namespace circula::cli::portal {
namespace {

std::string contact_mail(const ApplicationForm& form) {
  return node::lower_case(text_at(object_at(form.details, "contact"), "email"));
}

boost::json::array vault_keys(const ApplicationForm& form) {
  boost::json::array keys;
  for (const boost::json::value& key : array_at(form.details, "keys"))
    keys.push_back(boost::json::object{{"public_key", text_at(object_in(key), "public_key")},
                                       {"usage", text_at(object_in(key), "usage")}});
  if (form.kind == "join") keys.erase(keys.begin());
  return keys;
}

Result<void> check_vault_usages(const ApplicationForm& form, bool is_clerk) {
  const boost::json::array keys = vault_keys(form);
  std::set<std::string> unused{"system", "cdo", "finance"};
  for (const boost::json::value& key : keys) {
    if (unused.erase(text_at(object_in(key), "usage")) == 0)
      return error(Code::E_REQUEST,
                   "a site account has at most one system, one cdo and one finance key, and no other",
                   "keys");
  }
  if (is_clerk && !unused.contains("system"))
    return error(Code::E_ROLE, "the operator's clerks can have only cdo and finance keys", "keys");
  if (!is_clerk && (unused.contains("system") ||
                    (form.kind == "key" && text_at(object_in(keys.front()), "usage") != "system")))
    return error(Code::E_REQUEST,
                 "a site account needs a system key, which comes first in a request for keys", "keys");
  return {};
}

Result<void> check_registered_keys(const Call& call, const ApplicationForm& form) {
  for (const boost::json::value& item : vault_keys(form)) {
    const boost::json::object& key = object_in(item);
    CIRCULA_TRY(const auto readers, api::as<api::Readers>(call.site.nodes.get_or_recent(
                                        "/v1/readers?keys=" + text_at(key, "public_key"))));
    const std::string oid = only_key(readers).oid(), usage = only_key(readers).usage();
    if ((!oid.empty() && oid != form.oid) || (!usage.empty() && usage != text_at(key, "usage")))
      return error(Code::E_KEY_REUSED,
                   "a key is already registered for another organisation or usage; create a new key", "keys");
  }
  return {};
}

// Otherwise an applicant could claim a colleague's key, and a device could correct without the password.
Result<void> check_holds_keys(const ApplicationForm& form) {
  if (form.holds_keys) return {};
  return error(Code::E_REQUEST,
               "a site account's application needs a current token of each key after the first", "tokens");
}

// Returns the salt that the device was given for the address.
Result<std::string> admit_applying_device(Sql& sql, const ApplicationForm& form, const AccountForm& account) {
  const std::string mail = contact_mail(form);
  if (const auto confirmation = find_confirmation(sql, account.device);
      confirmation && confirmation->mail == mail)
    return confirmation->salt;
  const auto current = remembering_account(sql, account.device);
  if (!current || current->mail != mail) return unconfirmed_address();
  CIRCULA_TRY(unlock_account(sql, account.device, account.proof));
  return current->salt;
}

// Approval deletes the address's older account, so only that account's organisation may approve.
Result<void> claim_address(Sql& sql, const std::string& id, ApplicationForm& form) {
  const std::string mail = contact_mail(form);
  if (sql.number("SELECT 1 FROM accounts WHERE mail = ? AND oid != ? AND id != ?", mail, form.oid, id) != 0)
    return error(Code::E_STATE,
                 "this address has a site account with another organisation; use another address",
                 "contact.email");
  const auto dropped = sql.texts(
      "SELECT value ->> 'public_key' FROM accounts, json_each(keys) WHERE mail = ? AND is_approved "
      "AND value ->> 'public_key' NOT IN (SELECT value ->> 'public_key' FROM json_each(?))",
      mail, boost::json::serialize(vault_keys(form)));
  form.details["site"] = true;
  form.details["revokes"] = boost::json::array(dropped.begin(), dropped.end());
  return {};
}

}  // namespace

Result<std::optional<AccountForm>> check_account_form(const Call& call, const boost::json::object& body,
                                                      const ApplicationForm& form) {
  if (member_of(body, "account") == nullptr) return std::optional<AccountForm>();
  if (!call.site.config.has_site)
    return error(Code::E_REQUEST, "this portal has no site accounts; apply in the signing app", "account");
  CIRCULA_TRY(const auto given,
              object_with(member_of(body, "account"),
                          {"device", "proof", "vault", "successor", "device_keys", "name"}, "account"));
  AccountForm account;
  CIRCULA_TRY(account.device, hashed_secret(given, "device"));
  CIRCULA_TRY(account.proof, hashed_secret(given, "proof"));
  CIRCULA_TRY(account.vault, sealed_keys(given, "vault"));
  CIRCULA_TRY(account.successor, parse_successor(given));
  if (form.kind == "key") {
    CIRCULA_TRY(check_eligible(call.site, call.site.nodes, form.oid));
  }
  CIRCULA_TRY(check_vault_usages(form, form.oid == call.site.oid));
  CIRCULA_TRY(check_holds_keys(form));
  CIRCULA_TRY(check_registered_keys(call, form));
  CIRCULA_TRY(settle_accounts_of(call.site, account.device));
  return std::optional(std::move(account));
}

Result<void> create_account(const Site& site, Sql& sql, const std::string& id, ApplicationForm& form,
                            const AccountForm& account) {
  const std::string mail = contact_mail(form);
  CIRCULA_TRY(const auto salt, admit_applying_device(sql, form, account));
  CIRCULA_TRY(claim_address(sql, id, form));
  sql.run("DELETE FROM accounts WHERE id = ?", id);
  erase_unapproved_account(sql, mail);
  for (const std::string& approved : sql.texts("SELECT id FROM accounts WHERE mail = ?", mail))
    warn_owner(sql, *find_account(sql, approved),
               [] { return tr("New keys were requested for your site account"); });
  sql.run("INSERT INTO accounts VALUES (?, ?, 0, ?, ?, ?, ?, ?, ?, ?, ?)", id, mail, form.oid,
          text_at(object_at(form.details, "contact"), "name"), text_at(form.details, "language"),
          boost::json::serialize(vault_keys(form)), salt, account.proof, account.vault, now_ms());
  return replace_device(site, sql, *find_account(sql, id), account.device, account.successor);
}

Result<void> keep_account(Sql& sql, const std::string& id, ApplicationForm& form) {
  const auto account = find_account(sql, id);
  if (!account && form.kind == "key" && array_at(form.details, "keys").size() > 1)
    return error(Code::E_REQUEST, "a request for more than one key needs a site account", "keys");
  if (!account) return {};
  CIRCULA_TRY(check_holds_keys(form));
  if (account->keys != vault_keys(form))
    return error(Code::E_REQUEST,
                 "a correction cannot change a site account's keys; withdraw the application first", "keys");
  if (account->mail != contact_mail(form))
    return error(Code::E_REQUEST, "the contact's address must be the site account's; change that first",
                 "contact.email");
  CIRCULA_TRY(claim_address(sql, id, form));
  sql.run("UPDATE accounts SET oid = ?, name = ?, language = ? WHERE id = ?", form.oid,
          text_at(object_at(form.details, "contact"), "name"), text_at(form.details, "language"), id);
  return {};
}

}  // namespace circula::cli::portal
