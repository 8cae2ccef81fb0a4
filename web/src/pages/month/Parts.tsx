import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { Table } from "../../components/Table.tsx";
import { amountColumn, linkedColumn, textColumn } from "../../ledger/columns.tsx";
import { words } from "../../month_end/words.ts";
import { type Books, monthAddress } from "./load.ts";

const names = ["available", "held", "transit", "suspense", "fund", "clearing"] as const;
type Part = (typeof names)[number];

/** The claims that add up to the bank balance. */
export function Parts({ books }: { books: Books }) {
  const say = words();
  const { parts, currency, exchange, month, isWhole, isBank } = books;
  const isRest = (part: Part) => isBank && part === "available";
  const account = (kind: string) => to("account", kind, exchange, exchange, currency, month);
  const details = (part: Part) => (part === "fund" ? account(part) : monthAddress(books, { part }));
  const amount = amountColumn<Part>(say.amount, (part) => parts[part], currency);
  return (
    <Table<Part>
      caption={say.tabs.funds}
      actions={<Button href={account("bank")}>{say.movements}</Button>}
      columns={[
        textColumn(say.item, (part) => say.parts[isRest(part) ? "rest" : part]),
        linkedColumn(amount, (part) => (parts[part] && !isRest(part) ? details(part) : undefined)),
      ]}
      rows={isWhole ? names.filter((part) => parts[part] !== undefined && !(isBank && part === "held")) : []}
      empty={say.tooMany}
      total={[say.total, figure(parts.bank, currency)]}
      file={`bank-${month}`}
    />
  );
}
