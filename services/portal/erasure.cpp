#include "services/portal/erasure.h"

#include "crypto/try.h"
#include "node/http/http_message.h"
#include "services/portal/notice_queue.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

int erase_site_mail(Sql& sql, const std::string& mail) {
  sql.run("DELETE FROM guesses WHERE mail = ?", mail);
  sql.run("DELETE FROM recipients WHERE party IN (?, ?)", kCodeRecipient + mail, kOwnerRecipient + mail);
  return sql.run("DELETE FROM codes WHERE mail = ?", mail);
}

}  // namespace

int erase_document(Sql& sql, const std::string& digest) {
  int rows = 0;
  for (const std::string& sha256 :
       sql.texts("SELECT DISTINCT sha256 FROM uploads WHERE digest = ?1 OR sha256 = ?1", digest)) {
    sql.run("INSERT OR IGNORE INTO erased SELECT digest FROM uploads WHERE sha256 = ?1 UNION SELECT ?1",
            sha256);
    rows += sql.run("DELETE FROM uploads WHERE sha256 = ?", sha256);
  }
  return rows;
}

int erase_thread(Sql& sql, const std::string& id) {
  sql.run(
      "INSERT OR IGNORE INTO erasing SELECT thread, document, sender FROM messages WHERE thread = ? AND "
      "document NOT NULL",
      id);
  sql.run("UPDATE messages SET document = NULL WHERE thread = ?", id);
  return sql.run(
      "UPDATE messages SET text = NULL, offer_minor = NULL, accepts = NULL WHERE thread = ? AND text NOT "
      "NULL",
      id);
}

int erase_application(Sql& sql, const std::string& id) {
  if (sql.run("DELETE FROM applications WHERE id = ?", id) == 0) return 0;
  sql.run("UPDATE rebuild SET is_due = 1");
  sql.run("DELETE FROM listed_threads WHERE thread = ?", id);
  sql.run("DELETE FROM recipients WHERE party = ?", id);
  return 1 + sql.run("DELETE FROM messages WHERE thread = ?", id) +
         sql.run("DELETE FROM uploads WHERE owner = ?", id);
}

int erase_account(Sql& sql, const std::string& address) {
  const std::string mail = node::lower_case(address);
  int rows = 0;
  // These include the applications of accounts that have ended.
  for (const std::string& id : sql.texts(
           "SELECT id FROM applications WHERE form ->> 'site' AND lower(form ->> '$.contact.email') = ?1 "
           "UNION SELECT id FROM accounts WHERE mail = ?1",
           mail)) {
    if (auto row = sql.query(
            "SELECT oid, form -> 'keys' AS keys FROM applications WHERE id = ?1 AND status = 'approved' "
            "UNION ALL SELECT oid, keys FROM accounts WHERE id = ?1 AND is_approved",
            id);
        row.executeStep()) {
      const std::string oid = text_in(row, "oid");
      rows += sql.run(
          "DELETE FROM key_names WHERE oid = ? AND public_key IN (SELECT value ->> 'public_key' FROM "
          "json_each(?))",
          oid, text_in(row, "keys"));
      rows += sql.run("DELETE FROM channels WHERE party = ? AND lower(address) = ?", oid, mail);
    }
    rows += sql.run("DELETE FROM accounts WHERE id = ?", id);
    rows += erase_application(sql, id);
  }
  rows += sql.run("DELETE FROM visitor_enquiries WHERE mail = ?", mail);
  return rows + erase_site_mail(sql, mail);
}

int erase_organisation(Sql& sql, const std::string& oid) {
  int rows = sql.run(
      "UPDATE messages SET text = NULL, document = NULL, offer_minor = NULL, accepts = NULL WHERE sender = ? "
      "AND text NOT NULL",
      oid);
  for (const std::string& mail : sql.texts("DELETE FROM accounts WHERE oid = ? RETURNING mail", oid))
    rows += 1 + erase_site_mail(sql, mail);
  for (const std::string& id : sql.texts("SELECT id FROM applications WHERE oid = ?", oid))
    rows += erase_application(sql, id);
  for (const char* statement :
       {"DELETE FROM key_names WHERE oid = ?", "DELETE FROM recipients WHERE party = ?",
        "DELETE FROM listed_threads WHERE party = ?", "DELETE FROM invoice_details WHERE oid = ?",
        "DELETE FROM lost_records WHERE oid = ?", "DELETE FROM asked WHERE asker = ?",
        "DELETE FROM saved_sales WHERE oid = ?", "DELETE FROM visitor_enquiries WHERE recipient = ?",
        "DELETE FROM statements WHERE oid = ?", "DELETE FROM bank_lines WHERE ?1 IN (bank, member)"})
    rows += sql.run(statement, oid);
  sql.run("DELETE FROM recipients WHERE party = ?", owner_of_removed_channels(oid));
  sql.run("INSERT OR IGNORE INTO erasing SELECT owner, digest, owner FROM uploads WHERE owner = ?", oid);
  return rows;
}

Result<Erasure> finish_erasure(Store& store, const std::string& id,
                               const std::function<Result<NodeClient>()>& connect) {
  Erasure erasure;
  CIRCULA_TRY(store.write([&](Sql& sql) -> Result<void> {
    for (auto row = sql.query("SELECT digest, owner, (SELECT 'thread/' || thread FROM messages "
                              "WHERE sender = owner AND document = digest AND text NOT NULL) AS used_by "
                              "FROM erasing JOIN uploads USING (digest, owner) WHERE erasing.id = ?",
                              id);
         row.executeStep();)
      erasure.kept.push_back({text_in(row, "digest"), text_in(row, "owner"), text_in(row, "used_by")});
    return {};
  }));
  if (!erasure.kept.empty()) {
    CIRCULA_TRY(auto client, connect());
    CIRCULA_TRY(find_disclosures(client, erasure.kept));
  }
  CIRCULA_TRY(store.write([&](Sql& sql) -> Result<void> {
    for (const UploadUse& upload : erasure.kept) {
      if (upload.used_by.empty())
        erasure.rows +=
            sql.run("DELETE FROM uploads WHERE digest = ? AND owner = ?", upload.digest, upload.owner);
    }
    sql.run("DELETE FROM erasing WHERE id = ?", id);
    return {};
  }));
  std::erase_if(erasure.kept, [](const UploadUse& upload) { return upload.used_by.empty(); });
  return erasure;
}

}  // namespace circula::cli::portal
