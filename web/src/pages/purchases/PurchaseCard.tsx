import { Download, KeyRound, ReceiptText } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { money, sum } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Problem } from "../../components/Problem.tsx";
import { words } from "../../deals/purchase_words.ts";
import { DealStatus, NextTask, ProductName } from "../../deals/status.tsx";
import { isRunning, paidUntilRow } from "../../deals/subscription.ts";
import { GetData } from "../../delivery/GetData.tsx";
import { justBought } from "../../delivery/just_bought.ts";
import { accessRows } from "../../delivery/rows.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { RestrictionBadge } from "../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../loaded.ts";
import { CancelButton, RefundButton } from "../../refunds/buttons.tsx";
import { day } from "../../time.ts";
import { loadAccess, type Purchase } from "./load.ts";

export function PurchaseCard({ of: purchase, reader }: { of: Purchase; reader: string }) {
  const { id, licence, contract, contracts } = purchase;
  const { subscription } = licence;
  const say = words();
  const { value, problem, again } = useLoaded((signal) => loadAccess(purchase, signal), [id]);
  const { entitlement, form, isOnSale } = value ?? {};
  const [open, setOpen] = useState<"data" | "invoices">();
  const toggle = (part: typeof open) => () => setOpen(open === part ? undefined : part);
  const download = () => {
    justBought.add(id);
    setOpen("data");
  };
  const modes = entitlement ? [entitlement.files, entitlement.api] : [];
  const isFrozen = modes.some(({ code }) => code === "E_FROZEN");
  const canDownload = entitlement?.files.milestones?.[0];
  const sales = contracts
    .flatMap(({ milestones }) => milestones)
    .flatMap(({ event, settled_minor }) => (event && settled_minor !== "0" ? `event/${event}` : []));
  const ownTasks = contracts
    .flatMap(({ tasks }) => tasks)
    .filter(({ actors, optional, upcoming }) => actors.includes(reader) && !optional && !upcoming);
  const renewal = subscription ? (["buy", { renew: subscription.contracts.at(-1) ?? id }] as const) : [];
  const renewableFrom =
    subscription?.renewable_from_ms && say.renewableFrom(day(subscription.renewable_from_ms));
  return (
    <article class="card stack">
      <div class="spread">
        <div>
          <div class="row">
            <h2>
              <a href={contract ? to("deal", id) : to("object", "grant", id)}>
                <ProductName id={licence.product} />
              </a>
            </h2>
            {form && <Badge>{say.kinds[form]}</Badge>}
            <DealStatus of={contract?.status ?? licence.status} />
            {isFrozen && <RestrictionBadge isFrozen isRecalled={false} />}
          </div>
          <p class="quiet">
            <Organisation oid={licence.licensor ?? ""} />
            {contract && [
              " · ",
              say.boughtOn(day(`${contracts[0]?.signed_at_s}000`)),
              " · ",
              <span class="unbroken">
                {money(sum(contracts.map(({ netMinor }) => BigInt(netMinor))), contract.currency)}
              </span>,
            ]}
          </p>
        </div>
        <div class="actions">
          {canDownload && open !== "data" && (
            <Button icon={Download} onClick={download}>
              {say.download}
            </Button>
          )}
          {(isFrozen || modes.some(({ allowed }) => allowed)) && (
            <Button icon={KeyRound} onClick={toggle("data")}>
              {form === "api" ? say.keys : say.open}
            </Button>
          )}
          {sales.length > 0 && (
            <Button icon={ReceiptText} onClick={toggle("invoices")}>
              {say.invoices(sales.length)}
            </Button>
          )}
          {contract && isOnSale && licence.status !== "upcoming" && !subscription?.renewable_from_ms && (
            <Button href={to("listing", contract.listing, ...renewal)}>
              {!subscription ? say.buyAgain : isRunning(subscription) ? say.renew : say.subscribeAgain}
            </Button>
          )}
          <CancelButton of={contracts} />
          {contract && <RefundButton of={contract} />}
        </div>
      </div>
      {problem && <Problem problem={problem} again={again} />}
      {open !== "data" && entitlement && licence.status !== "upcoming" && (
        <Facts
          isPaired
          rows={[
            paidUntilRow(subscription),
            [say.renewal, subscription && (isOnSale ? renewableFrom : say.notOnSale)],
            ...accessRows(entitlement),
            [say.nextStep, ownTasks[0] && <NextTask of={ownTasks} reader={reader} />],
          ]}
        />
      )}
      {open === "data" && <GetData of={{ id }} isLicensed={licence.status === "active"} isPart />}
      {open === "invoices" && <Documents of={sales} isPart />}
    </article>
  );
}
