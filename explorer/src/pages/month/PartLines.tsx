import { plainAmount } from "circula";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { balanceBefore } from "./before.ts";
import { accountsOf, type Books } from "./load.ts";
import { words } from "./words.ts";

/** The parts of the bank's account that are many sums. */
const opened = { available: "avail", held: undefined, suspense: "susp" } as const;
type Opened = keyof typeof opened;

export const isOpened = (part: string | null): part is Opened => part !== null && Object.hasOwn(opened, part);

interface Line {
  readonly id: string;
  readonly amountMinor: bigint;
}

interface Props {
  readonly books: Books;
  readonly part: Opened;
}

/** Whose the money is, or for which deals it was kept. */
export function PartLines({ books, part }: Props) {
  const say = words();
  const { currency, month, exchange } = books;
  const lines = useLoaded((signal) => linesOf(books, part, signal), [books, part]);
  const name: Column<Line> =
    part === "held"
      ? { title: say.deal, show: ({ id }) => <a href={to("deal", id)}>{id}</a>, csv: ({ id }) => id }
      : { title: say.member, show: ({ id }) => <Organisation oid={id} />, csv: ({ id }) => id };
  const amount = ({ id, amountMinor }: Line) => {
    const kind = opened[part];
    const lines = kind ? to("account", kind, id, exchange, currency, month) : to("deal", id);
    return <a href={lines}>{figure(amountMinor, currency)}</a>;
  };
  return (
    <Answer of={lines} isPart>
      {(found) => (
        <Table
          caption={say.parts[part]}
          columns={[
            name,
            {
              title: say.amount(currency),
              figures: true,
              show: amount,
              csv: ({ amountMinor }) => plainAmount(amountMinor, currency),
            },
          ]}
          rows={found}
          total={[say.sum, figure(books.parts[part], currency)]}
          file={`${part}-${month}`}
        />
      )}
    </Answer>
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
    : books.held.map(({ contract, amountMinor }) => ({ id: contract, amountMinor }));
  const there = lines.filter(({ amountMinor }) => amountMinor > 0n);
  return there.sort((a, b) => (a.amountMinor < b.amountMinor ? 1 : -1));
}
