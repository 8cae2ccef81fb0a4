import { basicTerms } from "circula/internal";
import { useMemo } from "preact/hooks";
import { alignedShares } from "../../amount.ts";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { capitalised, language } from "../../language.ts";
import { nameColumn } from "../../ledger/columns.tsx";
import { asHeld, type HeldTitle, rightOf, shareOf, titlesPath } from "../../ledger/holdings.ts";
import { statusColumn } from "../../ledger/Status.tsx";
import { stateOf } from "../../ledger/titles.ts";
import { listAt, useList } from "../../loaded_list.ts";
import { words } from "../../members/words.ts";
import { shortDay } from "../../time.ts";

interface Props {
  readonly oid: string;
  readonly nowMs: number;
  readonly onShown: (titles: readonly HeldTitle[]) => void;
}

export function Holdings({ oid, nowMs, onShown }: Props) {
  const hasEnded = (title: HeldTitle) => stateOf(title, nowMs) !== "certified";
  const list = useList(listAt(titlesPath({ holder: oid }), asHeld));
  const value = useMemo(() => list.value?.filter(({ rights }) => rights.length > 0), [list.value]);
  const say = words();
  const aligned = alignedShares(
    (value ?? []).flatMap(({ rights }) => rights.map((one) => shareOf(one, oid))),
  );
  const shareColumn = (letter: "H" | "U" | "O"): Column<HeldTitle> => ({
    title: capitalised(basicTerms[language()].rights[letter]),
    figures: true,
    show: (title) => aligned(shareOf(rightOf(title, letter), oid) || undefined),
    csv: (title) => String(shareOf(rightOf(title, letter), oid) / 10_000),
  });
  return (
    <LoadedTable<HeldTitle>
      of={{ ...list, value }}
      onShown={onShown}
      caption={say.tabs.titles}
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
