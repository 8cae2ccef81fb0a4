// The lists of a seller's data and products, at #/data and #/products.

import { Plus } from "lucide-preact";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { dateColumn, nameColumn } from "../../ledger/columns.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { LiveStatus } from "../../ledger/restriction/Restriction.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadPortfolio } from "./load_portfolio.ts";
import type { Progress, Seller } from "./progress.ts";
import { NextParty } from "./Waiting.tsx";
import { words } from "./words.ts";

export default membersOnly(function Portfolio({ who, page }) {
  const isData = page === "data";
  const portfolio = useLoaded(
    (signal) => loadPortfolio(who.oid, isData ? "asset" : "product", signal),
    [isData],
    { hasPreview: true },
  );
  const say = words();
  const list = isData ? say.data : say.products;
  const stage = isData ? "data" : "product";
  const add = (
    <Button kind="primary" icon={Plus} href={to("sell", { stage })}>
      {list.add}
    </Button>
  );
  const status = ({ title, state }: Progress) => (
    <LiveStatus subject={titleSubject(title.id)} status={state} />
  );
  return (
    <>
      <PageHeader title={list.title} actions={add} />
      <Answer of={portfolio} isPart>
        {({ seller, rows, usable }) => (
          <Table<Progress>
            caption={list.caption}
            rows={rows}
            file={portfolio.isPreview ? undefined : `my-${page}`}
            empty={<EmptyState title={list.empty}>{list.emptyHint}</EmptyState>}
            columns={[
              nameColumn(say.name, "sell", ({ title }) => title),
              { ...statusColumn(({ state }) => state), show: status },
              {
                ...dateColumn(say.validUntil, ({ title, state }) =>
                  state === "certified" ? title.endsMs - 1 : undefined,
                ),
                isMinor: true,
              },
              {
                title: say.nextStep,
                // The step depends on rights, tasks and agreements that a preview may lack.
                show: (row) =>
                  portfolio.isPreview ? (
                    "…"
                  ) : (
                    <Step progress={row} seller={seller} hasRight={usable.has(row.title.id)} />
                  ),
              },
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
