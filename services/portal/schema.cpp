// The portal's tables. A released migration never changes; append another. Earlier releases refuse a
// migrated store, so a table that they can ignore belongs in the additions instead.
//
// A "party" is an organisation's code or an application's id. Times named _ms are the wall clock, except in `tasks`.
#include "services/portal/store.h"

namespace circula::cli::portal {
namespace {

constexpr const char* kMigrations[] = {R"sql(
CREATE TABLE portal (chain_id TEXT NOT NULL, operator TEXT NOT NULL,
  is_restored INTEGER NOT NULL) STRICT;  -- from a backup, and the tasks have not been swept since

CREATE TABLE uploads (
  digest TEXT, owner TEXT,  -- a party
  sha256 TEXT NOT NULL, size_bytes INTEGER NOT NULL, name TEXT NOT NULL, salt TEXT NOT NULL, restricted INTEGER NOT NULL,
  PRIMARY KEY (digest, owner)) STRICT, WITHOUT ROWID;
CREATE INDEX uploads_of_owner ON uploads (owner, size_bytes);
CREATE INDEX uploads_of_file ON uploads (sha256);
-- The organisations that are asked to sign a draft file with the upload.
CREATE TABLE upload_readers (
  digest TEXT, owner TEXT, oid TEXT, PRIMARY KEY (digest, owner, oid),
  FOREIGN KEY (digest, owner) REFERENCES uploads ON DELETE CASCADE) STRICT, WITHOUT ROWID;
CREATE TABLE deleted_files (sha256 TEXT NOT NULL) STRICT;  -- until Store::purge()
CREATE TRIGGER upload_deleted AFTER DELETE ON uploads BEGIN INSERT INTO deleted_files VALUES (old.sha256); END;
CREATE TABLE erased (digest TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;

CREATE TABLE messages (
  thread TEXT, seq INTEGER, sender TEXT NOT NULL, nonce TEXT NOT NULL, time_ms INTEGER NOT NULL,
  text TEXT,  -- null once erased
  document TEXT, offer_minor INTEGER, accepts INTEGER,
  PRIMARY KEY (thread, seq), UNIQUE (thread, sender, nonce)) STRICT;
CREATE INDEX messages_of_sender ON messages (sender, time_ms);
-- Whose list of threads has the thread. It grants no access.
CREATE TABLE listed_threads (
  party TEXT, thread TEXT, read_seq INTEGER NOT NULL DEFAULT 0, unread INTEGER NOT NULL DEFAULT 0, last_ms INTEGER NOT NULL,
  PRIMARY KEY (party, thread)) STRICT, WITHOUT ROWID;

CREATE TABLE applications (
  id TEXT PRIMARY KEY, kind TEXT NOT NULL, oid TEXT NOT NULL, reviewer TEXT NOT NULL, status TEXT NOT NULL,
  reason TEXT NOT NULL, licence TEXT NOT NULL,  -- a digest, or empty
  form TEXT NOT NULL,  -- JSON
  created_ms INTEGER NOT NULL, expires_ms INTEGER NOT NULL) STRICT;
CREATE INDEX applications_of_status ON applications (status, reviewer, created_ms);
CREATE TABLE key_names (oid TEXT, public_key TEXT, name TEXT NOT NULL, PRIMARY KEY (oid, public_key)) STRICT, WITHOUT ROWID;

CREATE TABLE recipients (
  party TEXT PRIMARY KEY, name TEXT NOT NULL, language TEXT NOT NULL,
  roles TEXT NOT NULL DEFAULT '',  -- the organisation's kinds, each followed by a space
  immediate INTEGER NOT NULL DEFAULT 1, summary_hour INTEGER, summary_day INTEGER NOT NULL DEFAULT 0) STRICT, WITHOUT ROWID;
CREATE TABLE channels (
  id INTEGER PRIMARY KEY AUTOINCREMENT, party TEXT NOT NULL REFERENCES recipients ON DELETE CASCADE,
  kind TEXT NOT NULL, address TEXT NOT NULL, secret TEXT NOT NULL,
  due_ms INTEGER,  -- of the next attempt; null while no notice waits
  not_before_ms INTEGER NOT NULL DEFAULT 0, failures INTEGER NOT NULL DEFAULT 0, error TEXT NOT NULL DEFAULT '') STRICT;
CREATE INDEX channels_of_party ON channels (party);
CREATE INDEX due_channels ON channels (kind, due_ms) WHERE due_ms IS NOT NULL;
-- Those not yet sent.
CREATE TABLE notices (
  id INTEGER PRIMARY KEY AUTOINCREMENT, channel INTEGER NOT NULL REFERENCES channels ON DELETE CASCADE,
  created_ms INTEGER NOT NULL, text TEXT NOT NULL, link TEXT NOT NULL,
  maybe_sent INTEGER NOT NULL) STRICT;  -- the attempts whose result is unknown
CREATE INDEX notices_of_channel ON notices (channel);

-- The open tasks that have been announced. Times are the ledger's.
CREATE TABLE tasks (
  subject TEXT, task TEXT, actor TEXT, fingerprint INTEGER NOT NULL, due_ms INTEGER NOT NULL, remind_ms INTEGER NOT NULL,
  PRIMARY KEY (subject, task, actor)) STRICT, WITHOUT ROWID;
CREATE INDEX tasks_of_actor ON tasks (actor, due_ms)
)sql"};

constexpr const char* kAdditions = R"sql(
-- The parties and agents of a thread when a message was written, separated by commas.
CREATE TABLE IF NOT EXISTS audiences (
  thread TEXT, seq INTEGER, parties TEXT NOT NULL, PRIMARY KEY (thread, seq),
  FOREIGN KEY (thread, seq) REFERENCES messages ON DELETE CASCADE) STRICT, WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS listings_of_thread ON listed_threads (thread);
-- Release 0.4.0 stores no audience, but lists a thread for each recipient of a message, except the operator.
INSERT INTO audiences
  SELECT thread, seq, (SELECT group_concat(party) FROM (
    SELECT party FROM listed_threads WHERE thread = message.thread
    UNION SELECT sender FROM messages WHERE thread = message.thread
    UNION SELECT operator FROM portal))
  FROM messages message WHERE NOT EXISTS (SELECT 1 FROM audiences WHERE thread = message.thread AND seq = message.seq);

-- The ledger's height at the last message about a title.
CREATE TABLE IF NOT EXISTS requested_heights (thread TEXT PRIMARY KEY, height INTEGER NOT NULL) STRICT, WITHOUT ROWID;

-- What members have asked others to do. `object` is a subject's key, or empty.
CREATE TABLE IF NOT EXISTS asked (
  action TEXT, object TEXT, digest TEXT, asker TEXT, actor TEXT, since_ms INTEGER NOT NULL,
  PRIMARY KEY (asker, action, object, digest, actor)) STRICT, WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS asked_of_actor ON asked (actor);

-- The `refund_minor` of messages, and each thread's open request. `net_minor` was the price of the first `milestones`.
CREATE TABLE IF NOT EXISTS refund_amounts (
  thread TEXT, seq INTEGER, amount_minor INTEGER NOT NULL, PRIMARY KEY (thread, seq)) STRICT, WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS refund_requests (
  thread TEXT PRIMARY KEY, seq INTEGER NOT NULL, since_ms INTEGER NOT NULL, contract TEXT NOT NULL,
  buyer TEXT NOT NULL, seller TEXT NOT NULL, product TEXT NOT NULL, currency TEXT NOT NULL,
  amount_minor INTEGER NOT NULL, milestones INTEGER NOT NULL, net_minor INTEGER NOT NULL, agreed_minor INTEGER) STRICT;
CREATE INDEX IF NOT EXISTS refund_requests_of_buyer ON refund_requests (buyer);
CREATE INDEX IF NOT EXISTS refund_requests_of_seller ON refund_requests (seller);
CREATE TRIGGER IF NOT EXISTS message_erased AFTER UPDATE OF text ON messages WHEN new.text IS NULL BEGIN
  DELETE FROM refund_amounts WHERE thread = new.thread AND seq = new.seq;
  DELETE FROM refund_requests WHERE thread = new.thread AND seq = new.seq;
END;

-- The contracts whose buyer wants no reminder to renew.
CREATE TABLE IF NOT EXISTS dismissed (
  buyer TEXT, contract TEXT, since_ms INTEGER NOT NULL, PRIMARY KEY (buyer, contract)) STRICT, WITHOUT ROWID;

-- The payouts that a settlement bank has downloaded for payment. Those of one run have the same time.
CREATE TABLE IF NOT EXISTS payment_runs (
  payout TEXT PRIMARY KEY, run_ms INTEGER NOT NULL, public_key TEXT NOT NULL) STRICT, WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS payment_runs_by_time ON payment_runs (run_ms);
-- The time of the last restore, or 0.
CREATE TABLE IF NOT EXISTS lost_payment_runs AS SELECT 0 AS restored_s;

-- Notices that were part of a refused message. Each is now sent alone.
CREATE TABLE IF NOT EXISTS refused_notices (
  id INTEGER PRIMARY KEY REFERENCES notices ON DELETE CASCADE,
  refusals INTEGER NOT NULL,  -- while it was alone
  retry_ms INTEGER NOT NULL) STRICT;

CREATE TABLE IF NOT EXISTS invoice_details (oid TEXT PRIMARY KEY, details TEXT NOT NULL) STRICT, WITHOUT ROWID;
-- The unsigned parts of sellers' applications. `action` is the seller's task, or empty, and `bytes` counts towards its limit.
CREATE TABLE IF NOT EXISTS saved_sales (
  title TEXT NOT NULL, oid TEXT NOT NULL, action TEXT NOT NULL, since_ms INTEGER NOT NULL, saved_ms INTEGER NOT NULL,
  bytes INTEGER NOT NULL, entries TEXT NOT NULL, PRIMARY KEY (title, oid)) STRICT;
CREATE INDEX IF NOT EXISTS sales_of_seller ON saved_sales (oid);
CREATE INDEX IF NOT EXISTS sales_by_time ON saved_sales (saved_ms);
CREATE TABLE IF NOT EXISTS visitor_enquiries (
  id TEXT PRIMARY KEY, recipient TEXT NOT NULL, product TEXT NOT NULL, created_ms INTEGER NOT NULL,
  mail TEXT NOT NULL, name TEXT NOT NULL, text TEXT NOT NULL) STRICT;
CREATE INDEX IF NOT EXISTS enquiries_of_recipient ON visitor_enquiries (recipient);
CREATE INDEX IF NOT EXISTS enquiries_by_time ON visitor_enquiries (created_ms);
-- The position in the change feed up to which buyers have been notified.
CREATE TABLE IF NOT EXISTS feed AS SELECT 'latest' AS position;
-- The purchase statements that will be announced when their month ends.
CREATE TABLE IF NOT EXISTS statements (
  month TEXT, oid TEXT, exchange TEXT, currency TEXT, PRIMARY KEY (month, oid, exchange, currency)) STRICT, WITHOUT ROWID;

-- A settlement bank's statement lines. `digest` is that of the reference, and `match` is how the member was found.
CREATE TABLE IF NOT EXISTS bank_lines (
  bank TEXT, digest TEXT, currency TEXT, amount TEXT, date TEXT, reference TEXT NOT NULL, payer TEXT NOT NULL,
  member TEXT NOT NULL, match TEXT NOT NULL, status TEXT NOT NULL, saved_ms INTEGER NOT NULL,
  PRIMARY KEY (bank, digest, currency, amount, date)) STRICT;
CREATE INDEX IF NOT EXISTS bank_lines_by_status ON bank_lines (bank, status, saved_ms);
CREATE INDEX IF NOT EXISTS bank_lines_by_payer ON bank_lines (bank, payer) WHERE match IN ('chosen', 'once');

-- The receipts that members have handed in. `answer` is empty until the operator has settled the matter.
CREATE TABLE IF NOT EXISTS lost_records (
  record TEXT, oid TEXT, type INTEGER NOT NULL, signed_ms INTEGER NOT NULL, created_ms INTEGER NOT NULL,
  answer TEXT NOT NULL, receipt TEXT NOT NULL, PRIMARY KEY (record, oid)) STRICT;
-- The losses of which members have been told.
CREATE TABLE IF NOT EXISTS announced (event TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;

-- Whether the database's pages may contain copies of erased rows, as they do after release 0.4.0.
CREATE TABLE IF NOT EXISTS rebuild AS SELECT 1 AS is_due;

-- The site. Addresses are in lower case, and `device` and `proof` are digests.
CREATE TABLE IF NOT EXISTS accounts (
  id TEXT PRIMARY KEY,  -- its application's
  mail TEXT NOT NULL, is_approved INTEGER NOT NULL, oid TEXT NOT NULL, name TEXT NOT NULL, language TEXT NOT NULL,
  keys TEXT NOT NULL,  -- JSON
  salt TEXT NOT NULL, proof TEXT NOT NULL, vault TEXT NOT NULL, checked_ms INTEGER NOT NULL,
  UNIQUE (mail, is_approved)) STRICT;
CREATE INDEX IF NOT EXISTS accounts_of_organisation ON accounts (oid);
CREATE INDEX IF NOT EXISTS accounts_by_check ON accounts (checked_ms);
CREATE TABLE IF NOT EXISTS devices (
  device TEXT PRIMARY KEY, account TEXT NOT NULL REFERENCES accounts ON DELETE CASCADE,
  keys TEXT NOT NULL, name TEXT NOT NULL, used_ms INTEGER NOT NULL, attempts INTEGER NOT NULL) STRICT;
CREATE INDEX IF NOT EXISTS devices_of_account ON devices (account);
CREATE INDEX IF NOT EXISTS devices_by_use ON devices (used_ms);
-- They outlive their accounts, because a stolen copy works until the ledger revokes it.
CREATE TABLE IF NOT EXISTS device_system_keys (public_key TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;

-- As triggers, these also apply while release 0.4.0 runs.
CREATE TRIGGER IF NOT EXISTS application_approved AFTER UPDATE OF status ON applications WHEN new.status = 'approved' BEGIN
  DELETE FROM accounts WHERE id = new.id AND oid != new.oid;
  DELETE FROM accounts WHERE id != new.id AND mail = (SELECT mail FROM accounts WHERE id = new.id);
  UPDATE accounts SET is_approved = 1 WHERE id = new.id;
  INSERT OR IGNORE INTO device_system_keys SELECT value ->> 'public_key' FROM accounts, json_each(keys)
    WHERE accounts.id = new.id AND value ->> 'usage' = 'system';
END;
CREATE TRIGGER IF NOT EXISTS application_deleted AFTER DELETE ON applications BEGIN
  DELETE FROM accounts WHERE id = old.id AND NOT is_approved;
END;
CREATE TRIGGER IF NOT EXISTS account_deleted AFTER DELETE ON accounts BEGIN UPDATE rebuild SET is_due = 1; END;

-- An address's latest code, and its wrong codes and passwords in periods that end at the given times.
CREATE TABLE IF NOT EXISTS codes (
  id INTEGER PRIMARY KEY, mail TEXT NOT NULL UNIQUE,
  code TEXT NOT NULL,  -- empty once used or void
  expires_ms INTEGER NOT NULL, mailings INTEGER NOT NULL DEFAULT 0,
  wrong_codes INTEGER NOT NULL DEFAULT 0, codes_end_ms INTEGER NOT NULL DEFAULT 0,
  wrong_proofs INTEGER NOT NULL DEFAULT 0, proofs_end_ms INTEGER NOT NULL DEFAULT 0) STRICT;
CREATE TABLE IF NOT EXISTS guesses (
  id INTEGER PRIMARY KEY, mail TEXT NOT NULL, device TEXT NOT NULL, attempts INTEGER NOT NULL,
  expires_ms INTEGER NOT NULL, UNIQUE (mail, device)) STRICT;
CREATE TABLE IF NOT EXISTS confirmations (
  id INTEGER PRIMARY KEY, device TEXT NOT NULL UNIQUE, mail TEXT NOT NULL REFERENCES codes (mail) ON DELETE CASCADE,
  salt TEXT NOT NULL, attempts INTEGER NOT NULL, expires_ms INTEGER NOT NULL) STRICT;
CREATE INDEX IF NOT EXISTS confirmations_of_address ON confirmations (mail);
-- How many codes a network, a mailbox or all strangers have had in a day that ends at the given time.
CREATE TABLE IF NOT EXISTS code_counts (name TEXT PRIMARY KEY, count INTEGER NOT NULL, end_ms INTEGER NOT NULL) STRICT, WITHOUT ROWID;
-- Portal tokens that a key has signed before this time are refused.
CREATE TABLE IF NOT EXISTS ended_tokens (public_key TEXT PRIMARY KEY, before_s INTEGER NOT NULL) STRICT, WITHOUT ROWID;
-- Equal events within a minute share a row. It outlives its account, and has no mail address.
CREATE TABLE IF NOT EXISTS account_log (
  time TEXT NOT NULL, account TEXT NOT NULL, oid TEXT NOT NULL, event TEXT NOT NULL, result TEXT NOT NULL,
  address TEXT NOT NULL, count INTEGER NOT NULL, minute INTEGER NOT NULL,
  UNIQUE (account, minute, event, result, address)) STRICT;
CREATE INDEX IF NOT EXISTS account_log_by_time ON account_log (minute);
CREATE TABLE IF NOT EXISTS salt_key AS SELECT hex(randomblob(32)) AS secret;

-- The uploads of an erased thread or organisation, until the ledger has shown which of them a record discloses.
CREATE TABLE IF NOT EXISTS erasing (id TEXT NOT NULL, digest TEXT NOT NULL, owner TEXT NOT NULL,
  PRIMARY KEY (id, digest, owner)) STRICT, WITHOUT ROWID
)sql";

}  // namespace

std::span<const char* const> schema_migrations() { return kMigrations; }

const char* schema_additions() { return kAdditions; }

}  // namespace circula::cli::portal
