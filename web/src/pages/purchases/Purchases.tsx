import { useEffect } from "preact/hooks";
import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Section } from "../../components/Layout.tsx";
import { Loading } from "../../components/Loading.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { usePaged } from "../../components/Pager.tsx";
import { useIsPhone } from "../../components/screen.ts";
import { Tabs } from "../../components/Tabs.tsx";
import { licenceKinds, loadPending } from "../../deals/lists.ts";
import { words } from "../../deals/purchase_words.ts";
import { relatedPath } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { useList } from "../../loaded_list.ts";
import { type Purchase, purchasesOf, withContracts } from "./load.ts";
import { PurchaseCard } from "./PurchaseCard.tsx";

const views = ["current", "ended"] as const;

/** Everything that the reader has bought or been granted, with its data and its invoices. */
export default membersOnly(function Purchases({ who, query }) {
  const say = words();
  const pending = useLoaded((signal) => loadPending(who.oid, signal), [who.oid]);
  const list = useList({
    path: relatedPath(`org/${who.oid}`, licenceKinds),
    rowsOf: (licences, signal) => withContracts(who.oid, licences, signal),
  });
  const purchases = list.value && pending.value && purchasesOf(list.value, pending.value);
  const view = views.find((name) => name === query.get("tab")) ?? "current";
  return (
    <>
      <PageHeader
        title={say.pages.purchases}
        actions={[
          <Button href={to("licences", { tab: "held" })}>{say.licences}</Button>,
          <Button href={to("settings", "invoices")}>{say.invoiceDetails}</Button>,
          <Button kind="primary" href={to("catalogue")}>
            {say.browse}
          </Button>,
        ]}
      />
      <Answer of={{ ...(pending.problem || pending.isIncomplete ? pending : list), value: purchases }} isPart>
        {(all) => {
          const inView = (name: typeof view) =>
            all.filter(({ isCurrent }) => isCurrent === (name === "current"));
          const title = (name: typeof view) =>
            say.views[name] + (list.more ? "" : ` (${count(inView(name).length)})`);
          return (
            <>
              <Tabs label={say.pages.purchases} of={views} current={view} titles={title} />
              <Cards
                key={view}
                of={inView(view)}
                more={list.more}
                reader={who.oid}
                empty={view === "current" ? say.empty : say.noneEnded}
              />
            </>
          );
        }}
      </Answer>
    </>
  );
});

interface CardsProps {
  readonly of: readonly Purchase[];
  readonly more: (() => void) | undefined;
  readonly reader: string;
  readonly empty: string;
}

function Cards({ of, more, reader, empty }: CardsProps) {
  const { items, pager, isLast } = usePaged(of, useIsPhone() ? 6 : 10, "", Boolean(more));
  useEffect(() => {
    if (isLast) more?.();
  }, [isLast, more]);
  if (of.length === 0 && !more)
    return (
      <Section>
        <EmptyState title={empty} />
      </Section>
    );
  return (
    <div class="stack">
      {items.map((purchase) => (
        <PurchaseCard key={purchase.id} of={purchase} reader={reader} />
      ))}
      {isLast && more && <Loading />}
      {pager}
    </div>
  );
}
