-- The database of `circula feed`, documented in docs/reference/sql-schema.md. sql_rows.cpp writes the columns in this
-- order. There are no foreign keys, because a reader may see a row but not the row that it refers to.

-- CREATE SCHEMA IF NOT EXISTS would require the privilege even if an administrator has created the schema.
DO $$ BEGIN
  IF to_regnamespace('circula') IS NULL THEN CREATE SCHEMA circula; END IF;
END $$;
SET LOCAL search_path = circula;

-- Ids compare bytewise, which is several times faster than a language's collation.
CREATE DOMAIN id AS text COLLATE "C";

CREATE TABLE feed (
  schema_version integer PRIMARY KEY,
  log_size bigint NOT NULL DEFAULT 0,
  root text,
  chain_id text,
  reader id,
  scope text,
  checkpoint text,
  ledger_time timestamptz,
  duties_time timestamptz
);

CREATE TABLE records (
  entry bigint PRIMARY KEY,
  executed_at timestamptz NOT NULL,
  id id NOT NULL,
  type text NOT NULL,
  outcome text NOT NULL
);

CREATE TABLE changes (
  subject id,
  version bigint,
  entry bigint NOT NULL,
  changed_at timestamptz NOT NULL,
  source text NOT NULL,
  effect text NOT NULL,
  fields jsonb NOT NULL,
  PRIMARY KEY (subject, version)
);
CREATE INDEX ON changes USING brin (entry, changed_at) WITH (autosummarize);

CREATE TABLE subjects (
  subject id PRIMARY KEY,
  kind text NOT NULL,
  id id NOT NULL,
  version bigint NOT NULL,
  entry bigint NOT NULL,
  changed_at timestamptz NOT NULL,
  value jsonb NOT NULL
);

CREATE TABLE organisations (
  id id PRIMARY KEY,
  name text,
  region text,
  industry text,
  kinds jsonb,
  status text,
  admitted_by id
);

CREATE TABLE titles (
  id id PRIMARY KEY,
  kind text,
  name text,
  grade bigint,
  class text,
  personal_information text,
  region text,
  industry text,
  applicant id,
  status text,
  registrar id,
  certificate text,
  valid_to timestamptz
);

CREATE TABLE holdings (
  title id,
  right_kind id,
  version bigint,
  entry bigint NOT NULL,
  changed_at timestamptz NOT NULL,
  holder id NOT NULL,
  ppm integer NOT NULL
);
CREATE INDEX ON holdings (title, right_kind, version);

CREATE TABLE listings (
  id id PRIMARY KEY,
  exchange id,
  product id,
  product_version bigint,
  model text,
  currency text,
  price_minor bigint,
  status text,
  valid_from timestamptz,
  valid_to timestamptz
);

CREATE TABLE contracts (
  id id PRIMARY KEY,
  seller id,
  buyer id,
  exchange id,
  product id,
  listing id,
  signed_at timestamptz,
  currency text,
  total_minor bigint,
  status text
);

CREATE TABLE settlements (
  id id PRIMARY KEY,
  contract id,
  milestone bigint,
  seller id,
  buyer id,
  exchange id,
  product id,
  settled_at timestamptz,
  currency text,
  gross_minor bigint,
  refunded_minor bigint
);

CREATE TABLE income_lines (
  payee id,
  currency text,
  entry bigint,
  line integer,
  posted_at timestamptz NOT NULL,
  cause text,
  settlement id,
  contract id,
  payer id,
  exchange id,
  product id,
  agreement id,
  kind text,
  amount_minor bigint NOT NULL,
  PRIMARY KEY (payee, currency, entry, line)
);

CREATE TABLE duties (
  subject id,
  action text,
  occasion text,
  owed_by id,
  owed_to id,
  title id,
  due_at timestamptz,
  done_at timestamptz,
  status text
);

-- The ledger's months begin at midnight, UTC+8, whatever the session's time zone.
CREATE FUNCTION month_of(timestamptz) RETURNS date LANGUAGE sql IMMUTABLE PARALLEL SAFE
  AS $$ SELECT date_trunc('month', $1 AT TIME ZONE INTERVAL '+08:00')::date $$;

CREATE VIEW holders AS
  SELECT h.title, h.right_kind, h.holder, o.name AS holder_name, h.ppm, h.entry, h.changed_at AS held_from,
         (SELECT later.changed_at FROM holdings later
          WHERE (later.title, later.right_kind, later.version) = (h.title, h.right_kind, h.version + 1)
          LIMIT 1) AS held_to
  FROM holdings h LEFT JOIN organisations o ON o.id = h.holder;

CREATE VIEW offers AS
  SELECT l.*, t.name AS product_name, e.name AS exchange_name
  FROM listings l
  LEFT JOIN titles t ON t.id = l.product
  LEFT JOIN organisations e ON e.id = l.exchange;

CREATE VIEW deals AS
  SELECT c.*, t.name AS product_name, s.name AS seller_name, b.name AS buyer_name, e.name AS exchange_name
  FROM contracts c
  LEFT JOIN titles t ON t.id = c.product
  LEFT JOIN organisations s ON s.id = c.seller
  LEFT JOIN organisations b ON b.id = c.buyer
  LEFT JOIN organisations e ON e.id = c.exchange;

CREATE VIEW sales AS
  SELECT x.*, month_of(x.settled_at) AS month, x.gross_minor - x.refunded_minor AS net_minor,
         t.name AS product_name, s.name AS seller_name, b.name AS buyer_name, e.name AS exchange_name
  FROM settlements x
  LEFT JOIN titles t ON t.id = x.product
  LEFT JOIN organisations s ON s.id = x.seller
  LEFT JOIN organisations b ON b.id = x.buyer
  LEFT JOIN organisations e ON e.id = x.exchange;

CREATE VIEW income AS
  SELECT l.*, month_of(l.posted_at) AS month, o.name AS payee_name, o.kinds ->> 0 AS payee_kind
  FROM income_lines l LEFT JOIN organisations o ON o.id = l.payee;

CREATE VIEW overdue_duties AS
  SELECT d.*, o.name AS owed_by_name, (SELECT duties_time FROM feed) - d.due_at AS overdue_by
  FROM duties d LEFT JOIN organisations o ON o.id = d.owed_by
  WHERE d.status = 'overdue';
