import type { Holder } from "circula";
import type { TitleStory } from "circula/internal";
import { alignedShares, share } from "../amount.ts";
import { type Column, Table } from "../components/Table.tsx";
import { Organisation } from "../ledger/NameLinks.tsx";
import { Party } from "./Party.tsx";
import { type HeldRight, standingOf } from "./standing.ts";
import { rightName, words } from "./words.ts";

interface Row {
  readonly oid: string;
  /** Of each right, in the order of `rights`. */
  readonly ppm: readonly number[];
}

export function Holders({ story }: { story: TitleStory }) {
  const { id, names } = story;
  const { state, rights } = standingOf(story);
  const say = words();
  const rows = rowsOf(rights);
  const columns: Column<Row>[] = [
    {
      title: say.holder,
      show: ({ oid }) => <Party id={oid} story={story} />,
      csv: ({ oid }) => names.get(oid) || oid,
    },
    ...rights.map(({ kind }, at): Column<Row> => {
      const aligned = alignedShares(rows.map(({ ppm }) => ppm[at]));
      return {
        title: rightName(kind),
        figures: true,
        show: ({ ppm }) => aligned(ppm[at]),
        csv: ({ ppm }) => String((ppm[at] ?? 0) / 10_000),
      };
    }),
  ];
  const hasEnded = rights.length > 0 && state !== "in_force";
  return (
    <Table
      caption={hasEnded ? say.lastHolders : say.holders}
      empty={say.noHolders}
      columns={columns}
      rows={rows}
      file={`holders-${id}`}
    />
  );
}

/** The holders of one right, for a table cell. */
export function Shares({ of: holders }: { of: readonly Holder[] }) {
  return holders.map(({ oid, ppm }) => (
    <div key={oid}>
      <Organisation oid={oid} /> {share(ppm)}
    </div>
  ));
}

function rowsOf(rights: readonly HeldRight[]): Row[] {
  const codes = new Set(rights.flatMap(({ holders }) => holders.map(({ oid }) => oid)));
  const rows = [...codes].map((oid) => ({
    oid,
    ppm: rights.map(({ holders }) => holders.find((holder) => holder.oid === oid)?.ppm ?? 0),
  }));
  const all = ({ ppm }: Row) => ppm.reduce((sum, one) => sum + one, 0);
  return rows.sort((a, b) => all(b) - all(a));
}
