#include "services/portal/account_routes.h"

#include <re2/re2.h>
#include <boost/json.hpp>

#include "client/text/language.h"
#include "ledger/values/calendar.h"
#include "node/runtime/clock.h"
#include "services/portal/account_log.h"
#include "services/portal/closures.h"
#include "services/portal/devices.h"
#include "services/portal/mailed_codes.h"
#include "services/portal/notice_queue.h"

namespace circula::cli::portal {
namespace {

Result<std::string> mail_in(const boost::json::object& body) {
  CIRCULA_TRY(const auto mail, text_of(body, "mail", 254));
  if (is_mail_address(mail)) return node::lower_case(mail);
  return error(Code::E_REQUEST, "expected one address, such as name@example.org", "mail");
}

Answer post_code(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"mail", "language"}));
  CIRCULA_TRY(const auto mail, mail_in(body));
  CIRCULA_TRY(const auto language, choice_of(body, "language", {"zh", "en"}));
  CIRCULA_TRY(call.site.code_quota.take(call.request.remote, node::mono_ms()));
  if (node::mono_ms() < call.site.mail_down_until_ms)
    return error(Code::E_UNAVAILABLE,
                 "the portal cannot send mail at present; retry later, or contact the exchange");
  return call.site.store.write([&](Sql& sql) -> Answer {
    return mail_code(call.site.config, sql, {mail, language, call.request.remote})
               ? no_content()
               : json_response({{"limited", true}});
  });
}

Answer post_confirmation(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"device", "mail", "code"}));
  CIRCULA_TRY(const auto device, hashed_secret(body, "device"));
  CIRCULA_TRY(const auto mail, mail_in(body));
  CIRCULA_TRY(const auto code, text_of(body, "code", 64));
  return write_attempt(call, {"code", device, mail}, [&](Sql& sql) -> Answer {
    CIRCULA_TRY(const auto salt, confirm_address(sql, device, mail, code));
    return json_response({{"salt", salt}});
  });
}

Answer post_vault(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"device", "proof"}));
  CIRCULA_TRY(const auto device, hashed_secret(body, "device"));
  CIRCULA_TRY(const auto proof, hashed_secret(body, "proof"));
  CIRCULA_TRY(settle_accounts_of(call.site, device));
  return write_attempt(call, {"password", device}, [&](Sql& sql) -> Answer {
    CIRCULA_TRY(const auto account, unlock_account(sql, device, proof));
    return json_response({{"vault", account.vault}});
  });
}

Answer post_device(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"device", "proof", "successor", "device_keys", "name"}));
  CIRCULA_TRY(const auto device, hashed_secret(body, "device"));
  CIRCULA_TRY(const auto proof, hashed_secret(body, "proof"));
  CIRCULA_TRY(const auto successor, parse_successor(body));
  CIRCULA_TRY(settle_accounts_of(call.site, device));
  return write_attempt(call, {"sign_in", device}, [&](Sql& sql) -> Answer {
    CIRCULA_TRY(const auto account, unlock_account(sql, device, proof));
    if (!remembering_account(sql, device))
      warn_owner(sql, account, [&] {
        // The device chooses its name, so one that could be a link or a number is omitted.
        static const RE2 plain("[A-Za-z ·]{1,20}");
        return tr("A new device signed in to your site account") + "\n" +
               tr("Device: {}. Time: {}. Network address: {}.",
                  RE2::FullMatch(successor.name, plain) ? successor.name : "?",
                  ledger::format_time(now_ms() / 1000), call.request.remote);
      });
    CIRCULA_TRY(replace_device(call.site, sql, account, device, successor));
    return no_content();
  });
}

boost::json::object session_view(Sql& sql, const SiteAccount& account, const std::string& device) {
  boost::json::object view{{"mail", account.mail}, {"name", account.name}, {"oid", account.oid},
                           {"salt", account.salt}, {"keys", account.keys}, {"time_s", now_ms() / 1000}};
  if (auto row = sql.query("SELECT * FROM applications WHERE id = ?", account.id); row.executeStep()) {
    boost::json::object& application = view["application"].emplace_object();
    for (const char* column : {"id", "kind", "status", "reason"}) {
      if (const std::string text = text_in(row, column); !text.empty()) application[column] = text;
    }
  }
  boost::json::array devices;
  for (auto row = sql.query("SELECT * FROM devices WHERE account = ? ORDER BY used_ms DESC", account.id);
       row.executeStep();) {
    const std::string id = text_in(row, "device");
    if (id == device) view["device_keys"] = text_in(row, "keys");
    boost::json::object entry{{"id", id}, {"name", text_in(row, "name")}, {"current", id == device}};
    put_time(entry, "used", number_in(row, "used_ms"));
    devices.push_back(std::move(entry));
  }
  view["devices"] = std::move(devices);
  return view;
}

Answer post_session(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"device"}));
  CIRCULA_TRY(const auto device, hashed_secret(body, "device"));
  CIRCULA_TRY(settle_accounts_of(call.site, device));
  return call.site.store.write([&](Sql& sql) -> Answer {
    CIRCULA_TRY(const auto account, remembering_account(sql, device));
    return json_response(session_view(sql, account, device));
  });
}

// Signing out works even while no node answers.
Answer post_removal(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"device", "id", "proof"}));
  CIRCULA_TRY(const auto device, hashed_secret(body, "device"));
  const std::string id = member_of(body, "id") == nullptr ? device : text_at(body, "id");
  return write_attempt(call, {id == device ? "sign_out" : "device_removal", device}, [&](Sql& sql) -> Answer {
    CIRCULA_TRY(const auto account, remembering_account(sql, device));
    if (id != device) {
      CIRCULA_TRY(const auto proof, hashed_secret(body, "proof"));
      CIRCULA_TRY(unlock_account(sql, device, proof));
    }
    if (sql.number("SELECT 1 FROM devices WHERE device = ? AND account = ?", id, account.id) == 0)
      return error(Code::E_NOT_FOUND, "that device is not signed in to your site account; reload the page",
                   "id");
    forget_device(sql, id);
    end_tokens(sql, account.id);
    return no_content();
  });
}

Answer change_password(Sql& sql, const SiteAccount& account, const std::string& device,
                       const boost::json::object& body) {
  CIRCULA_TRY(const auto proof, hashed_secret(body, "new_proof"));
  CIRCULA_TRY(const auto vault, sealed_keys(body, "vault"));
  sql.run("UPDATE accounts SET proof = ?, vault = ? WHERE id = ?", proof, vault, account.id);
  sql.run("UPDATE rebuild SET is_due = 1");  // the old password opens any copy of the old vault
  sql.run("DELETE FROM devices WHERE account = ? AND device != ?", account.id, device);
  sql.run("DELETE FROM confirmations WHERE mail = ?", account.mail);
  end_tokens(sql, account.id);
  warn_owner(sql, account, [] { return tr("The password of your site account was changed"); });
  return no_content();
}

// Anybody can apply in an organisation's name, so an unapproved account moves only its application's channel.
void move_mail_channels(Sql& sql, const SiteAccount& account, const std::string& mail) {
  const std::string& party = account.is_approved ? account.oid : account.id;
  sql.run("UPDATE channels SET address = ? WHERE party IN (?, ?) AND lower(address) = ?", mail, party,
          account.id, account.mail);
  sql.run(
      "DELETE FROM channels WHERE id IN "
      "(SELECT id FROM channels WHERE party = ? AND lower(address) = ? ORDER BY id LIMIT -1 OFFSET 1)",
      party, mail);
  retry_now(sql, party);
}

Answer change_address(Sql& sql, const SiteAccount& account, const std::string& device,
                      const boost::json::object& body) {
  CIRCULA_TRY(const auto mail, mail_in(body));
  if (const auto confirmation = find_confirmation(sql, device); !confirmation || confirmation->mail != mail)
    return unconfirmed_address();
  if (sql.number("SELECT 1 FROM accounts WHERE mail = ?", mail) != 0)
    return error(Code::E_STATE, "this address already has a site account; use another address", "mail");
  // At another address, it would no longer replace the approved account.
  if (sql.number("SELECT 1 FROM accounts WHERE mail = ? AND id != ?", account.mail, account.id) != 0)
    return error(Code::E_STATE, "your new keys await approval; change the address afterwards", "mail");
  // Erasure finds a person's earlier applications by the address.
  sql.run(
      "UPDATE applications SET form = json_set(form, '$.contact.email', ?) WHERE id = ? "
      "OR ? AND status = 'approved' AND oid = ? AND form ->> 'site' AND lower(form ->> '$.contact.email') = "
      "?",
      mail, account.id, account.is_approved, account.oid, account.mail);
  sql.run("UPDATE accounts SET mail = ? WHERE id = ?", mail, account.id);
  sql.run("DELETE FROM confirmations WHERE mail = ?", mail);
  move_mail_channels(sql, account, mail);
  warn_owner(sql, account, [] { return tr("The mail address of your site account was changed"); });
  return no_content();
}

Answer post_account(const Call& call) {
  CIRCULA_TRY(const auto body, call.body({"device", "proof", "new_proof", "vault", "mail"}));
  CIRCULA_TRY(const auto device, hashed_secret(body, "device"));
  CIRCULA_TRY(const auto proof, hashed_secret(body, "proof"));
  const bool moves = member_of(body, "mail") != nullptr;
  if (moves == (member_of(body, "new_proof") != nullptr || member_of(body, "vault") != nullptr))
    return error(Code::E_REQUEST, "specify either new_proof and vault, or mail", "body");
  CIRCULA_TRY(settle_accounts_of(call.site, device));
  std::string id;
  CIRCULA_TRY(
      auto response,
      write_attempt(call, {moves ? "address_change" : "password_change", device}, [&](Sql& sql) -> Answer {
        CIRCULA_TRY(remembering_account(sql, device));
        CIRCULA_TRY(const auto account, unlock_account(sql, device, proof));
        id = account.id;
        // Whoever knew the old password or read the old mailbox may have asked to replace the account.
        if (account.is_approved) erase_unapproved_account(sql, account.mail);
        return moves ? change_address(sql, account, device, body)
                     : change_password(sql, account, device, body);
      }));
  CIRCULA_TRY(list_closure(call.site.store, kClosedPassword, id));
  return response;
}

}  // namespace

std::vector<PortalRoute> account_routes() {
  return {{node::Method::post, "/v1/site/code", Need::kNothing, &post_code},
          {node::Method::post, "/v1/site/confirmation", Need::kNothing, &post_confirmation},
          {node::Method::post, "/v1/site/vault", Need::kNothing, &post_vault},
          {node::Method::post, "/v1/site/devices", Need::kNothing, &post_device},
          {node::Method::post, "/v1/site/session", Need::kNothing, &post_session},
          {node::Method::post, "/v1/site/removal", Need::kNothing, &post_removal},
          {node::Method::post, "/v1/site/account", Need::kNothing, &post_account}};
}

}  // namespace circula::cli::portal
