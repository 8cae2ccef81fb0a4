#include "services/portal/closures.h"

#include <algorithm>

#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "node/http/http_message.h"
#include "services/portal/accounts.h"
#include "services/portal/erasure.h"
#include "services/portal/notices.h"
#include "services/portal/payment_runs.h"

namespace circula::cli::portal {
namespace {

constexpr Erasable kErasables[] = {{"document", &erase_document},
                                   {"thread", &erase_thread},
                                   {"application", &erase_application},
                                   {"account", &erase_account},
                                   {"organisation", &erase_organisation}};

std::string mail_digest(const std::string& mail) {
  return crypto::to_hex(crypto::sha256(node::lower_case(mail)).view());
}

// The new password is lost, and the old one may be known to a thief.
void lock_account(Sql& sql, const std::string& id) {
  const auto account = find_account(sql, id);
  if (!account || sql.run("UPDATE accounts SET proof = '', vault = '' WHERE id = ? AND proof != ''", id) == 0)
    return;
  const auto text = [] {
    return tr("A site account's password must be reset") + "\n" +
           tr("The portal was restored from a backup, and has lost a recent change of its password or "
              "address. Select \"Forgot your password?\" with the earlier address, or create a new account.");
  };
  mail_owner(sql, *account, text);
  if (account->is_approved) notify(sql, account->oid, {text, "#/sign-in"});
}

void remove_channel_again(Sql& sql, const std::string& digest) {
  std::vector<std::int64_t> ids;
  for (auto row = sql.query("SELECT * FROM channels"); row.executeStep();) {
    if (channel_digest(text_in(row, "party"), text_in(row, "address")) == digest)
      ids.push_back(number_in(row, "id"));
  }
  for (const std::int64_t id : ids) sql.run("DELETE FROM channels WHERE id = ?", id);
}

void erase_account_again(Sql& sql, const std::string& digest) {
  for (const std::string& mail :
       sql.texts("SELECT mail FROM accounts UNION SELECT form ->> '$.contact.email' FROM applications")) {
    if (mail_digest(mail) == digest) erase_account(sql, mail);
  }
}

}  // namespace

std::span<const Erasable> erasables() { return kErasables; }

std::string channel_digest(const std::string& party, const std::string& address) {
  return mail_digest(party + " " + address);
}

Result<void> list_closure(const Store& store, std::string_view kind, const std::string& id) {
  return service::ClosureList(store.directory())
      .add({{"closed", kind}, {"of", kind == "account" ? mail_digest(id) : id}});
}

Result<void> close_again(Store& store, const boost::json::object& closure) {
  const std::string kind = text_at(closure, "closed"), id = text_at(closure, "of");
  return store.write([&](Sql& sql) -> Result<void> {
    if (kind == kClosedPassword) {
      lock_account(sql, id);
    } else if (kind == kClosedChannel) {
      remove_channel_again(sql, id);
    } else if (kind == kClosedRun) {
      store_payment_run(sql, closure);
    } else if (kind == "account") {
      erase_account_again(sql, id);
    } else if (const auto* erasable = std::ranges::find(kErasables, kind, &Erasable::option);
               erasable != std::end(kErasables)) {
      erasable->erase(sql, id);
      // A file that arrived after the backup must still be refused.
      if (kind == "document") sql.run("INSERT OR IGNORE INTO erased VALUES (?)", id);
    } else {
      return error(Code::E_FORMAT, "the closure is unknown");
    }
    return {};
  });
}

}  // namespace circula::cli::portal
