import { ledgerTerms } from "circula";
import { alignedShares } from "../../amount.ts";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { csvHeadings } from "../../csv/headings.ts";
import { capitalised, language } from "../../language.ts";
import { nameColumn } from "../../ledger/columns.tsx";
import { loadTitles, type Right, shareOf, type Title, titleIds } from "../../ledger/holdings.ts";
import { statusColumn } from "../../ledger/Status.tsx";
import { stateOf } from "../../ledger/titles.ts";
import { useLoaded } from "../../loaded.ts";
import { shortDay } from "../../time.ts";
import { words } from "./words.ts";

export function Holdings({ oid, rights, nowMs }: { oid: string; rights: readonly Right[]; nowMs: number }) {
  const hasEnded = (title: Title) => stateOf(title, nowMs) !== "certified";
  const endedLast = (a: Title, b: Title) => Number(hasEnded(a)) - Number(hasEnded(b));
  const titles = useLoaded(
    async (signal) => (await loadTitles(titleIds(rights), signal)).sort(endedLast),
    [rights],
  );
  const say = words();
  const shares = new Map(rights.map((right) => [right.id, shareOf(right, oid)]));
  const aligned = alignedShares([...shares.values()]);
  const shareColumn = (letter: "H" | "U" | "O"): Column<Title> => ({
    title: capitalised(ledgerTerms[language()].rights[letter]),
    figures: true,
    show: ({ id }) => aligned(shares.get(`${id}/${letter}`)),
    csv: ({ id }) => String((shares.get(`${id}/${letter}`) ?? 0) / 10_000),
  });
  return (
    <LoadedTable<Title>
      of={titles}
      caption={say.tabs.titles}
      headings={csvHeadings().holdings()}
      file={`titles-${oid}`}
      empty={say.noTitles}
      columns={[
        nameColumn(say.ownershipTitle, "title", (title) => title),
        ...(["H", "U", "O"] as const).map(shareColumn),
        statusColumn((title) => stateOf(title, nowMs)),
        { title: say.validUntil, show: (title) => !hasEnded(title) && shortDay(title.endsMs - 1) },
      ]}
    />
  );
}
