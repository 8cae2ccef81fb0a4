import { useEffect } from "preact/hooks";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { type PageProps, to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button, PrintButton } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Columns, Disclosure, Secondary, Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { PriceNotice } from "../../deals/PriceNotice.tsx";
import { NextAction, Progress } from "../../deals/Progress.tsx";
import { DealStatus, isInProgress, ProductName } from "../../deals/status.tsx";
import { paidUntilRow } from "../../deals/subscription.ts";
import { words } from "../../deals/words.ts";
import { GetData } from "../../delivery/GetData.tsx";
import { DisputeCase, NotRejected } from "../../disputes/DisputeCase.tsx";
import { DisputeForm, disputeActions } from "../../disputes/DisputeForm.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { AvailableFunds } from "../../funds/AvailableFunds.tsx";
import { CodeLabel } from "../../ledger/CodeLabel.tsx";
import { disputeAbout } from "../../ledger/deal/disputed.ts";
import { quantityText } from "../../ledger/deal/quantity.ts";
import { isPurchase } from "../../ledger/deal/standing_offer.ts";
import { addressOfTask } from "../../ledger/deal/task_address.ts";
import { taskName } from "../../ledger/deal/words.ts";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { MissingFilings } from "../../ledger/security/MissingFilings.tsx";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import { ThreadPanel } from "../../messages/ThreadPanel.tsx";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { valueProof } from "../../proof/same.ts";
import { CancelButton, RefundButton } from "../../refunds/buttons.tsx";
import { History } from "./History.tsx";
import { Licence } from "./Licence.tsx";
import { type Deal as LoadedDeal, loadDeal } from "./load.ts";
import { Milestones } from "./Milestones.tsx";
import { stepsProof } from "./steps_proof.ts";
import { Usage } from "./Usage.tsx";

const RefundDialog = lazy(() => import("../../refunds/Dialog.tsx"));
const RefundStatus = lazy(() => import("../../refunds/Status.tsx"), { isQuiet: true });

/** Undefined unless the reader is the buyer or the seller of a contract at an exchange. */
function sideOf({ contract, milestones }: LoadedDeal, reader = "") {
  if (!contract?.deal || !contract.fields.exchange) return undefined;
  const of = { ...contract.fields, id: contract.id, deal: contract.deal, milestones };
  return [of.buyer, of.seller].includes(reader) ? { of, reader } : undefined;
}

/**
 * A purchase order and its contract, under the id of either. "#/deal/ID/cancel" and "#/deal/ID/refund" are dialogs, and
 * "#/deal/ID/STEP/MILESTONE" is the form for a dispute.
 */
export default function Deal({ path: [id = "", step, part], query, who }: PageProps) {
  const loaded = useLoaded((signal) => loadDeal(id, who?.oid, signal), [id], { everyMs: 15_000 });
  const { problem } = loaded;
  if (problem?.code === "E_SESSION" || problem?.code === "E_NOT_PARTY") {
    return (
      <>
        <Problem problem={problem} isWholePage />
        <p>{words().publicPart}</p>
        <Button href={to("certificate")}>{words().checkCertificate}</Button>
      </>
    );
  }
  return (
    <Answer of={loaded}>
      {(deal) => {
        const header = (
          <PageHeader
            context={<a href={to("deal", id)}>{deal.number}</a>}
            title={<ProductName id={deal.terms.product} />}
          />
        );
        const side = sideOf(deal, who?.oid);
        if (side && (step === "cancel" || step === "refund"))
          return [
            header,
            <RefundDialog {...side} step={step} others={query.get("with")?.split(",") ?? []} />,
          ];
        const action = disputeActions.find((name) => name === step);
        const [{ contract, disputes = [] }, number] = [deal, Number(part)];
        const milestone = deal.milestones[number - 1];
        if (!action || !contract || !milestone || !who)
          return <Content deal={deal} reader={who?.oid ?? ""} reload={loaded.again} />;
        return (
          <>
            {header}
            <DisputeForm
              action={action}
              contract={{ ...contract.fields, id: contract.id }}
              milestone={{ ...milestone, number }}
              dispute={disputeAbout(disputes, contract.id, number)?.id}
              occasion={query.get("occasion")}
              by={who.oid}
            />
          </>
        );
      }}
    </Answer>
  );
}

function Content({ deal, reader, reload }: { deal: LoadedDeal; reader: string; reload: () => void }) {
  const { order, contract, licence, terms, milestones, status } = deal;
  const tasks = deal.tasks.filter(({ upcoming }) => !upcoming);
  const say = words();
  const own = tasks.find(({ actors, optional, blocked }) => actors.includes(reader) && !optional && !blocked);
  const open = deal.disputes?.filter(({ fields }) => fields.status === "open") ?? [];
  const subjects = [
    ...(deal.disputes ?? []),
    contract,
    order,
    licence,
    ...(deal.metering?.subjects ?? []),
  ].filter((subject) => subject !== undefined);
  const histories = deal.sources.map((key) => stepsProof(key, deal.timeline.steps, contract));
  const proofs = [...subjects.map(valueProof), ...histories];
  const sales = deal.isForForum ? [] : milestones.flatMap(({ event }) => (event ? `event/${event}` : []));
  const current = milestones.findIndex(({ status }) => isInProgress(status)) + 1 || milestones.length;
  const side = sideOf(deal, reader);
  // The seller ends a funded deal with a refund.
  const cancels =
    reader === terms.buyer || terms.total_minor === "0" || milestones.some((one) => one.status === "signed");
  const toFund = own?.action === "hold" && milestones[(own.milestone ?? 1) - 1];
  const list = [terms.buyer, terms.seller].includes(reader) ? "orders" : terms.exchange === reader && "desk";
  // The menu's count must not lag behind this page.
  useEffect(() => void dispatchEvent(new Event("circula-deal-changed")), [status, own?.id]);
  return (
    <>
      <PageHeader
        context={list ? <a href={to(list)}>{say.pages[list]}</a> : say.deal}
        title={<ProductName id={terms.product} />}
        status={<DealStatus of={status} />}
        proof={<AllProofs of={proofs} covers={say.covers} />}
        actions={
          <>
            <PrintButton />
            {side && cancels && <CancelButton of={[side.of]} />}
            {side && <RefundButton of={side.of} isSeller={reader === terms.seller} />}
            {contract && (
              <ObjectActions
                id={contract.id}
                by={reader}
                replaced={side ? ["contract terminate", "delivery terminate", "dispute agree", "settle"] : []}
                more={[
                  [terms.buyer, terms.seller].includes(reader) && !isPurchase(contract) && "contract amend",
                ]}
                milestones={[current, current + 1, current - 1].filter((n) => milestones[n - 1])}
              />
            )}
            {order && status === "open" && terms.buyer === reader && (
              <ObjectActions
                id={order.id}
                by={reader}
                main={[{ kind: "order cancel", label: say.cancel, style: "danger" }]}
              />
            )}
            {own && !own.topUp && (
              <Button kind="primary" href={addressOfTask(own.id, own)}>
                {taskName(own.action)}
              </Button>
            )}
          </>
        }
      />
      {order && <Progress status={status} isFree={terms.total_minor === "0"} />}
      {[...new Set(open.length > 0 ? [tasks[0], own] : [own, tasks[0]])].map(
        (task) => task && <NextAction task={task} reader={reader} milestones={milestones} />,
      )}
      {terms.buyer === reader &&
        open.map(({ fields }) => <NotRejected of={fields} milestones={milestones} />)}
      {side && <RefundStatus {...side} />}
      {order && <PriceNotice order={order.id} reader={reader} />}
      <MissingFilings tasks={tasks.filter((task) => task !== own)} reader={reader} />
      {toFund && <AvailableFunds buyer={reader} at={terms} required={BigInt(toFund.amount_minor)} />}
      <Columns
        side={[
          contract && <Documents of={[contract.subject, ...sales]} version={contract.version} />,
          licence && <Licence {...licence} />,
          <Secondary title={say.timeline}>
            <History deal={deal} reader={reader} />
          </Secondary>,
        ]}
      >
        {deal.disputes?.map((dispute) => (
          <DisputeCase
            key={dispute.id}
            of={dispute}
            reader={reader}
            nowMs={deal.nowMs}
            proofs={proofs.map(({ href }) => href)}
          />
        ))}
        {contract && licence && terms.buyer === reader && (
          <GetData of={contract} onOutdated={reload} isLicensed={licence.standing === "active"} />
        )}
        <Summary deal={deal} />
        {contract && <Milestones deal={deal} reader={reader} />}
        {deal.metering && <Usage of={deal.metering} currency={terms.currency} />}
        {!deal.isForForum && <ThreadPanel id={order?.id ?? contract?.id ?? ""} />}
      </Columns>
    </>
  );
}

function Summary({
  deal: { order, contract, terms, milestones, tasks, number, unit, metering },
}: {
  deal: LoadedDeal;
}) {
  const say = words();
  const party = (oid: string | undefined) => oid && <Organisation oid={oid} />;
  // An order names its seller only after acceptance. Until then, the sellers are the holders that can accept it.
  const sellers = terms.seller
    ? [terms.seller]
    : tasks.find(({ action }) => action === "answer_order")?.actors;
  const settled = milestones.reduce((sum, { settled_minor }) => sum + BigInt(settled_minor), 0n);
  const state = contract?.deal;
  const refunded = (state?.milestones ?? []).reduce(
    (sum, { refunded_minor = 0 }) => sum + BigInt(refunded_minor),
    0n,
  );
  return (
    <Section
      title={say.summary}
      actions={order && <Button href={to("listing", order.fields.listing)}>{say.viewListing}</Button>}
    >
      <Facts
        isPaired
        rows={[
          [say.orderNumber, number],
          [
            metering ? meteringWords().budget : say.total,
            <strong>{money(terms.total_minor, terms.currency)}</strong>,
          ],
          [say.settled, settled > 0n && money(settled, terms.currency)],
          [say.refunded, refunded > 0n && money(refunded, terms.currency)],
          [
            say.net,
            state && state.net_minor !== terms.total_minor && (
              <strong>{money(state.net_minor, terms.currency)}</strong>
            ),
          ],
          paidUntilRow(contract?.subscription),
          [say.product, <TitleName id={terms.product} />],
          [say.quantity, order && !metering && quantityText(order.fields.quantity, unit)],
          [say.purpose, order?.fields.purpose && <CodeLabel list="purposes" code={order.fields.purpose} />],
          [say.seller, sellers && listed(sellers.map(party))],
          [say.buyer, party(terms.buyer)],
          [say.exchange, party(terms.exchange) || say.reported],
          [say.arbitrator, party(contract?.fields.forum)],
        ]}
      />
      <Disclosure title={say.details}>
        <Facts
          rows={[
            [say.orderId, order && <Id value={order.id} href={to("object", "order", order.id)} />],
            [
              say.contractId,
              contract && <Id value={contract.id} href={to("object", "contract", contract.id)} />,
            ],
          ]}
        />
      </Disclosure>
    </Section>
  );
}
