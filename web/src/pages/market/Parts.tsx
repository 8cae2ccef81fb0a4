import type { ComponentChildren } from "preact";
import { figure } from "../../amount.ts";
import { Table } from "../../components/Table.tsx";
import type { Column } from "../../components/table_rows.ts";
import { capitalised } from "../../language.ts";
import { amountColumn, asLink, linkedColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import type { YearView } from "../../market/figures.ts";
import { byExchange, byRole, type Part, type Sales } from "../../market/figures.ts";
import { type Choice, reported, salesOf } from "../../market/lines_address.ts";
import { spanText } from "./periods.ts";
import { percent } from "./roughly.ts";
import { words } from "./words.ts";

/** Which exchange took the buyers' money, and what was paid without one. */
export function ByExchange(props: YearView) {
  const say = words();
  const nameOf = (name: string) => (name === reported ? say.reportedDeals : <Organisation oid={name} />);
  return (
    <Parts
      {...props}
      parts={byExchange}
      caption={say.paid}
      column={say.exchange}
      choice="exchange"
      nameOf={nameOf}
      file="exchanges"
    />
  );
}

/** Who was given the money. */
export function ByRole(props: YearView) {
  const say = words();
  const nameOf = (name: string, at: number) =>
    at === 0 ? roleName(name) : wordFor(ledgerWords().organisations, name);
  return (
    <Parts
      {...props}
      parts={byRole}
      caption={say.roles}
      column={say.role}
      choice="role"
      nameOf={nameOf}
      file="income"
    />
  );
}

export const valueColumn = <Row,>(currency: string, get: (row: Row) => bigint | string): Column<Row> => ({
  ...amountColumn("", get, currency),
  title: words().value(currency),
  heading: words().value(currency),
});

export const roleName = (role: string) => capitalised(wordFor(ledgerWords().organisations, role));

interface PartsProps extends YearView {
  readonly parts: (sales: Sales | undefined, year: string) => Part[];
  readonly caption: string;
  readonly column: string;
  /** What the names of a row choose among the sales. */
  readonly choice: keyof Choice;
  readonly file: string;
  readonly nameOf: (name: string, at: number) => ComponentChildren;
}

function Parts(props: PartsProps) {
  const say = words();
  const { sales, year, currency, mayReadSales, parts, caption, column, choice, nameOf, file } = props;
  const rows = parts(sales, year);
  if (rows.length === 0) return null;
  const total = rows.reduce((sum, { valueMinor }) => sum + valueMinor, 0n);
  const quarters = (sales?.quarters ?? []).filter(({ to }) => to.startsWith(year));
  const [from, last] = [quarters[0]?.from ?? "", quarters.at(-1)?.to ?? ""];
  const lines = (chosen?: Choice) => (mayReadSales ? salesOf(from, last, currency, chosen) : undefined);
  const ofRow = ({ names }: Part) => lines({ [choice]: names.join(",") });
  return (
    <>
      <Table
        caption={caption}
        columns={[
          {
            title: column,
            show: ({ names }) => <span>{listed(names.map(nameOf))}</span>,
            csv: ({ names }) => names.join(" "),
          },
          linkedColumn(
            valueColumn<Part>(currency, ({ valueMinor }) => valueMinor),
            ofRow,
          ),
          linkedColumn(
            { title: say.share, figures: true, show: (row) => percent(row.valueMinor, total || 1n) },
            ofRow,
          ),
        ]}
        rows={rows}
        total={[say.total, asLink(figure(total, currency), lines()), ""]}
        file={`market-${year}-${file}`}
      />
      <p class="quiet">
        {!last.endsWith("-12") && say.untilQuarter(spanText(from, last))}{" "}
        {rows.some(({ names }) => names.length > 1) && say.partsTogether}
      </p>
    </>
  );
}
