// Table columns for the ledger's common values. Each formats, sorts, filters and exports its cells.

import type { ComponentChildren } from "preact";
import { to } from "../address.ts";
import { count, figure, money, moneyWithCode, titleWithUnit } from "../amount.ts";
import type { Column } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { isoDay, isoMoment, type Milliseconds, shortDay } from "../time.ts";
import { Organisation, TitleName } from "./NameLinks.tsx";
import { nameOf, titleSubject } from "./names.ts";
import { words } from "./words.ts";

type Getter<Row, Value> = (row: Row) => Value | undefined;

/** Applies `format` to the row's value, if it has one. */
const mapped =
  <Row, Value, Result>(get: Getter<Row, Value>, format: (value: Value) => Result) =>
  (row: Row) => {
    const value = get(row);
    return value === undefined || value === "" ? "" : format(value);
  };

const searchText = async (subject: string, id: string) => `${(await nameOf(subject)) ?? ""} ${id}`;

/** For the interface's own text. Text from a record needs <UserText>. */
export const textColumn = <Row,>(title: string, get: (row: Row) => string): Column<Row> => ({
  title,
  show: get,
  csv: get,
});

/** Shows the label of a row's code. The CSV file contains the code. */
export const codeColumn = <Key extends string, Row extends Record<Key, string>>(
  title: string,
  key: Key,
  label: (code: string) => ComponentChildren,
): Column<Row> => ({ title, show: (row) => label(row[key]), csv: (row) => row[key] });

export const countColumn = <Row,>(title: string, get: (row: Row) => number): Column<Row> => ({
  title,
  figures: true,
  show: (row) => count(get(row)),
  csv: (row) => String(get(row)),
});

export const organisationColumn = <Row,>(title: string, get: Getter<Row, string>): Column<Row> => ({
  title,
  show: mapped(get, (oid) => <Organisation oid={oid} />),
  csv: mapped(get, String),
  moreCsv: [[words().nameOf(title), mapped(get, (oid) => nameOf(`org/${oid}`))]],
  text: mapped(get, (oid) => searchText(`org/${oid}`, oid)),
});

/** An asset or a product. */
export const titleColumn = <Row,>(title: string, get: Getter<Row, string>, page = "title"): Column<Row> => ({
  title,
  show: mapped(get, (id) => <TitleName id={id} page={page} />),
  csv: mapped(get, String),
  moreCsv: [[words().nameOf(title), mapped(get, (id) => nameOf(titleSubject(id)))]],
  text: mapped(get, (id) => searchText(titleSubject(id), id)),
});

export const dateColumn = <Row,>(title: string, get: Getter<Row, Milliseconds>): Column<Row> => ({
  title,
  show: mapped(get, shortDay),
  csv: mapped(get, isoMoment),
  text: mapped(get, (ms) => `${isoMoment(ms)} ${shortDay(ms)}`),
});

/** The same, without the time in CSV files. */
export const dayColumn = <Row,>(title: string, get: Getter<Row, Milliseconds>): Column<Row> => ({
  ...dateColumn(title, get),
  csv: mapped(get, isoDay),
});

type Priced = { readonly currency?: string; readonly fields?: { readonly currency?: string } };
const ownCurrency = (row: unknown) => ((row as Priced).fields ?? (row as Priced)).currency ?? "";

/** A fixed currency appears in the heading. Otherwise each cell has one, by default that of its subject or row. */
export function amountColumn<Row>(
  title: string,
  get: Getter<Row, bigint | string>,
  currency: string | ((row: Row) => string) = ownCurrency,
): Column<Row> {
  const isFixed = typeof currency === "string";
  const cell = (format: typeof money) => (row: Row) =>
    mapped(get, (minor) => (isFixed ? figure(minor, currency) : format(minor, currency(row))))(row);
  return {
    title: isFixed ? titleWithUnit(title, currency) : title,
    ...(isFixed && { heading: `${title} (${currency})` }),
    figures: true,
    show: cell(money),
    csv: (row) => cell(moneyWithCode)(row).replaceAll(",", "").replace("−", "-").replace("\u00a0", " "),
  };
}

export const asLink = (content: ComponentChildren, href: string | undefined) =>
  href ? <a href={href}>{content}</a> : content;

/** Turns a column's cells into links, for the rows that have an address. */
export const linkedColumn = <Row,>(column: Column<Row>, href: Getter<Row, string>): Column<Row> => ({
  ...column,
  show: (row) => asLink(column.show(row), href(row)),
});

/** A name that is already loaded, linked to `page`. */
export const nameColumn = <Row,>(
  title: string,
  page: string,
  get: (row: Row) => { id: string; name: string },
): Column<Row> => ({
  title,
  show: (row) => <UserText text={get(row).name} most={80} href={to(page, get(row).id)} />,
  csv: (row) => get(row).name,
});
