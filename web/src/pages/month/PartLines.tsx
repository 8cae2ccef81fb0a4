import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { amountColumn, linkedColumn, organisationColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../month_end/words.ts";
import { balanceBefore } from "./before.ts";
import { accountsOf, type Books } from "./load.ts";

/** The parts of the bank's account that are many sums. */
const opened = { available: "avail", held: undefined, suspense: "susp" } as const;
type Opened = keyof typeof opened;

export const isOpened = (part: string | null): part is Opened => part !== null && Object.hasOwn(opened, part);

interface Line {
  /** A member or, for a hold, its contract. */
  readonly id: string;
  readonly buyer?: string;
  readonly amountMinor: bigint;
}

interface Props {
  readonly books: Books;
  readonly part: Opened;
}

/** One part of the bank balance, by member or by contract. */
export function PartLines({ books, part }: Props) {
  const say = words();
  const { currency, month, exchange } = books;
  const lines = useLoaded((signal) => linesOf(books, part, signal), [books, part]);
  const kind = opened[part];
  const columns: Column<Line>[] = [
    kind
      ? organisationColumn(say.member, ({ id }) => id)
      : {
          title: say.contractOf,
          show: ({ buyer = "" }) => <Organisation oid={buyer} />,
          csv: ({ id }) => id,
        },
    linkedColumn(
      amountColumn(say.amount, (line) => line.amountMinor, currency),
      ({ id }) => (kind ? to("account", kind, id, exchange, currency, month) : to("deal", id)),
    ),
  ];
  return (
    <LoadedTable
      of={lines}
      caption={say.parts[part]}
      columns={columns}
      total={[say.total, figure(books.parts[part], currency)]}
      file={`${part}-${month}`}
    />
  );
}

async function linesOf(books: Books, part: Opened, signal: AbortSignal): Promise<Line[]> {
  const kind = opened[part];
  const lines = kind
    ? await Promise.all(
        accountsOf(books.accounts, kind).map(async (account) => ({
          id: account.subject.split(/[/@]/)[2] ?? "",
          amountMinor: await balanceBefore(account, books.endMs, signal),
        })),
      )
    : books.held.map((hold) => ({ ...hold, id: hold.contract }));
  const there = lines.filter(({ amountMinor }) => amountMinor > 0n);
  return there.sort((a, b) => (a.amountMinor < b.amountMinor ? 1 : -1));
}
