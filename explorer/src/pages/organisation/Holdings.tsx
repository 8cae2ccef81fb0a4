import { to } from "../../address.ts";
import { alignedShares } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { shortDay } from "../../time.ts";
import type { Holding, OrganisationRecord } from "./load.ts";
import { words } from "./words.ts";

const rights = { H: "holding", U: "use", O: "operation" } as const;

/** Each title, with its share of each right to it. */
export function Holdings({ record: { oid, holdings } }: { record: OrganisationRecord }) {
  const say = words();
  const terms = ledgerWords();
  const columns: Column<Holding>[] = [
    {
      title: say.name,
      show: ({ title: { id, name } }) => (
        <a href={to("title", id)}>
          <UserText text={name} most={80} />
        </a>
      ),
      csv: ({ title }) => title.name,
    },
    ...(["H", "U", "O"] as const).map((letter): Column<Holding> => {
      const name = terms.rights[rights[letter]];
      const aligned = alignedShares(holdings.map(({ ppm }) => ppm[letter]));
      return {
        title: name.slice(0, 1).toUpperCase() + name.slice(1),
        figures: true,
        show: ({ ppm, title }) =>
          ppm[letter] ? <a href={to("title", title.id)}>{aligned(ppm[letter])}</a> : aligned(ppm[letter]),
        csv: ({ ppm }) => String((ppm[letter] ?? 0) / 10_000),
      };
    }),
    {
      title: say.until,
      show: ({ state, title }) =>
        state === "certified" ? say.inForceUntil(shortDay(title.endsMs - 1)) : wordFor(terms.states, state),
      csv: ({ state }) => state,
    },
  ];
  return (
    <Table
      caption={say.holdings}
      columns={columns}
      rows={holdings}
      file={`titles-${oid}`}
      empty={say.noHoldings}
    />
  );
}
