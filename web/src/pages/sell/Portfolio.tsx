// The lists of a seller's data and products, at #/data and #/products.

import { Plus } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { dateColumn, nameColumn } from "../../ledger/columns.tsx";
import { asHeld, type HeldTitle, titlesPath } from "../../ledger/holdings.ts";
import { titleSubject } from "../../ledger/names.ts";
import { LiveStatus } from "../../ledger/restriction/Restriction.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import { useLoaded } from "../../loaded.ts";
import { listAt, useList } from "../../loaded_list.ts";
import { canAdvance, loadSteps } from "../../selling/load_portfolio.ts";
import { loadSeller, type Progress, type Seller, stateOfTitle } from "../../selling/progress.ts";
import { NextParty } from "./Waiting.tsx";
import { words } from "./words.ts";

export default membersOnly(function Portfolio({ who, page }) {
  const isData = page === "data";
  const titles = useList(listAt(titlesPath({ holder: who.oid, kind: isData ? "asset" : "product" }), asHeld));
  const known = useLoaded((signal) => loadSeller(who.oid, signal), []);
  const [shown, setShown] = useState<readonly HeldTitle[]>([]);
  const steps = useLoaded(
    async (signal) => known.value && loadSteps(known.value, shown, signal),
    [known.value, shown.map(({ id }) => id).join()],
  );
  const say = words();
  const list = isData ? say.data : say.products;
  const stage = isData ? "data" : "product";
  const add = (
    <Button kind="primary" icon={Plus} href={to("sell", { stage })}>
      {list.add}
    </Button>
  );
  const step = (title: HeldTitle, seller: Seller) => {
    const progress = steps.value?.find((one) => one.title.id === title.id);
    if (!progress) return !steps.problem && <span class="loading">…</span>;
    return <Step progress={progress} seller={seller} hasRight={canAdvance(title)} />;
  };
  return (
    <>
      <PageHeader title={list.title} actions={add} />
      {steps.problem && <Problem problem={steps.problem} again={steps.again} />}
      <Answer of={known} isPart>
        {(seller) => (
          <LoadedTable<HeldTitle>
            of={titles}
            onShown={setShown}
            caption={list.caption}
            file={`my-${page}`}
            empty={<EmptyState title={list.empty}>{list.emptyHint}</EmptyState>}
            columns={[
              nameColumn(say.name, "sell", (title) => title),
              {
                ...statusColumn((title) => stateOfTitle(title, seller)),
                show: (title) => (
                  <LiveStatus subject={titleSubject(title.id)} status={stateOfTitle(title, seller)} />
                ),
              },
              {
                ...dateColumn(say.validUntil, (title) =>
                  stateOfTitle(title, seller) === "certified" ? title.endsMs - 1 : undefined,
                ),
                isMinor: true,
              },
              { title: say.nextStep, show: (title) => step(title, seller) },
            ]}
          />
        )}
      </Answer>
    </>
  );
});

function Step({ progress, seller, hasRight }: { progress: Progress; seller: Seller; hasRight: boolean }) {
  const say = words();
  const { title, turn, stage } = progress;
  const button = (text: string) => <Button href={to("sell", title.id)}>{text}</Button>;
  if (turn === "ended") return button(say.viewDetails);
  if (turn === "done") return button(say.viewListings);
  if (turn === "seller" || turn === "assessor") return hasRight ? button(say.stages[stage]) : "—";
  return <NextParty progress={progress} seller={seller} />;
}
