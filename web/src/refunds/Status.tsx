import { to } from "../address.ts";
import { money, sum } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { imported } from "../components/lazy.tsx";
import { PlainText } from "../components/PlainText.tsx";
import type { SignatureRequest } from "../draft/requests.ts";
import { ownAccounts } from "../funds/load.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { relatedTo } from "../ledger/queries.ts";
import { listed } from "../listed.ts";
import { useLoaded } from "../loaded.ts";
import type { Refundable } from "./plan.ts";
import { loadRefundThread, type RefundThread } from "./request.ts";
import { words } from "./words.ts";

export interface SideProps {
  readonly of: Refundable;
  /** The buyer or the seller. */
  readonly reader: string;
}

/** The SDK's record tables are loaded only if there are drafts to decode. */
export async function loadPending({ of, reader }: SideProps, signal: AbortSignal) {
  const open = await relatedTo(`org/${reader}`, ["approval"], signal, { open: true });
  if (open.length === 0) return {};
  return { pending: await (await imported(import("./pending.ts"))).pendingReduction(of, reader, signal) };
}

/** The money that has come back, the open request, and the signatures that a refund or cancellation awaits. */
export default function Status(props: SideProps) {
  const { of, reader } = props;
  const [changes, refresh] = [[of.deal.net_minor], { everyMs: 15_000 }];
  // The thread on the same page reports a portal's outage.
  const thread = useLoaded((signal) => loadRefundThread(of.order, signal), changes, refresh).value;
  const { pending } = useLoaded((signal) => loadPending(props, signal), changes, refresh).value ?? {};
  const answer = reader === of.seller && !pending && (
    <Button href={to("deal", of.id, "refund")}>{words().answer}</Button>
  );
  return (
    <>
      <Returned {...props} />
      {thread && <RequestBanner of={of} thread={thread} actions={answer} />}
      {pending && <PendingBanner of={pending} />}
    </>
  );
}

function Returned({ of: { deal, buyer, exchange, currency }, reader }: SideProps) {
  const say = words();
  const total = (name: "returned_minor" | "refunded_minor") =>
    sum(deal.milestones.map((row) => BigInt(row[name] ?? 0)));
  const [returned, refunded] = [total("returned_minor"), total("refunded_minor")];
  const accounts = useLoaded(
    async (signal) => (reader === buyer && refunded > 0n ? ownAccounts(buyer, signal) : undefined),
    [refunded],
  ).value;
  const due = accounts?.find(
    (one) => one.kind === "due" && one.exchange === exchange && one.currency === currency,
  );
  const owed = BigInt(due?.fields.balance_minor ?? 0);
  if (returned + refunded === 0n) return null;
  return (
    <Banner
      tone={owed > 0n ? "warning" : "valid"}
      title={(refunded > 0n ? say.wasRefunded : say.wasReturned)(money(returned + refunded, currency))}
      actions={reader === buyer && <Button href={to("balance")}>{say.viewBalance}</Button>}
    >
      {owed > 0n ? say.stillOwed(money(owed, currency)) : refunded > 0n && !accounts && say.mayBeOwed}
    </Banner>
  );
}

export function RequestBanner({
  of: { currency },
  thread: { request, declined },
  actions,
}: Pick<SideProps, "of"> & Pick<Parameters<typeof Banner>[0], "actions"> & { thread: RefundThread }) {
  const say = words();
  if (declined)
    return (
      <Banner tone="info" title={say.wasDeclined}>
        <PlainText text={declined} />
      </Banner>
    );
  if (!request) return null;
  const { amount_minor, agreed_minor, reason } = request;
  return (
    <Banner tone="pending" title={say.wasRequested(money(amount_minor, currency))} actions={actions}>
      <PlainText text={reason} />
      <p>{agreed_minor ? say.wasAgreed(money(agreed_minor, currency)) : say.awaitsSeller}</p>
    </Banner>
  );
}

export function PendingBanner({ of: { id, waitingFor } }: { of: SignatureRequest }) {
  const say = words();
  return (
    <Banner
      tone="pending"
      title={say.pending}
      actions={<Button href={to("inbox", id)}>{say.viewRequest}</Button>}
    >
      {waitingFor.length > 0 && say.awaits(listed(waitingFor.map((oid) => <Organisation oid={oid} />)))}
    </Banner>
  );
}
