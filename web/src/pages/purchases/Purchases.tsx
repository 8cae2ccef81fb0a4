import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Section } from "../../components/Layout.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { usePaged } from "../../components/Pager.tsx";
import { useIsPhone } from "../../components/screen.ts";
import { Tabs } from "../../components/Tabs.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadPurchases, type Purchase } from "./load.ts";
import { PurchaseCard } from "./PurchaseCard.tsx";
import { words } from "./words.ts";

const views = ["current", "ended"] as const;

/** Everything that the reader has bought or been granted, with its data and its invoices. */
export default membersOnly(function Purchases({ who, query }) {
  const say = words();
  const loaded = useLoaded((signal) => loadPurchases(who.oid, signal), [who.oid]);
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
      <Answer of={loaded} isPart>
        {(all) => {
          const inView = (name: typeof view) =>
            all.filter(({ isCurrent }) => isCurrent === (name === "current"));
          const title = (name: typeof view) => `${say.views[name]} (${count(inView(name).length)})`;
          return (
            <>
              <Tabs label={say.pages.purchases} of={views} current={view} titles={title} />
              <Cards
                key={view}
                of={inView(view)}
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

function Cards({ of, reader, empty }: { of: readonly Purchase[]; reader: string; empty: string }) {
  const { items, pager } = usePaged(of, useIsPhone() ? 6 : 10);
  if (of.length === 0)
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
      {pager}
    </div>
  );
}
