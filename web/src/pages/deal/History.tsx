import { plainAmount } from "circula/internal";
import { Download } from "lucide-preact";
import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { Timeline } from "../../components/Timeline.tsx";
import { UserNote } from "../../components/UserText.tsx";
import { words as common } from "../../components/words.ts";
import { words } from "../../deals/words.ts";
import { csvText, downloadText, textCell } from "../../download.ts";
import { isPurchase } from "../../ledger/deal/standing_offer.ts";
import { isoDay } from "../../time.ts";
import { type Deal, mayOpenSales } from "./load.ts";
import { disputeSteps, type Step, stepsOf } from "./steps.ts";

const byBuyer = ["ordered", "order_cancelled", "funded", "acknowledged", "accepted", "rejected"];
const bySeller = [
  "order_accepted",
  "delivery_started",
  "delivery_suspended",
  "delivered",
  "counted",
  "delivery_ended",
];
const partyOf = ({ name }: Step) =>
  byBuyer.includes(name) ? "buyer" : bySeller.includes(name) ? "seller" : undefined;

export function History({ deal, reader }: { deal: Deal; reader: string | undefined }) {
  const { currency } = deal.terms;
  const say = words();
  // A purchase funds all its milestones without an effect on the contract, and its termination returns the money.
  const withFunding = (step: Step): Step[] =>
    step.name === "signed" && step.amountMinor !== "0" && deal.contract && isPurchase(deal.contract)
      ? [step, { ...step, name: "funded" }]
      : step.name === "terminated" && step.amountMinor
        ? [
            { name: step.name, ms: step.ms },
            { ...step, name: "returned" },
          ]
        : [step];
  const events = deal.histories
    .flatMap(({ rows }) => stepsOf(rows, deal.contract?.fields, deal.contract && isPurchase(deal.contract)))
    .flatMap(withFunding)
    .concat(deal.disputes?.flatMap(disputeSteps) ?? [])
    .sort((a, b) => a.ms - b.ms);
  const nameOf = ({ name, milestone }: Step) =>
    milestone && deal.milestones.length > 1 ? say.ofMilestone(say.events[name], milestone) : say.events[name];
  const save = () => {
    const rows = events.map((event) => {
      const party = partyOf(event);
      const amount = event.amountMinor ? plainAmount(BigInt(event.amountMinor), currency) : "";
      return [nameOf(event), isoDay(event.ms), party ? textCell(deal.terms[party]) : "", amount];
    });
    downloadText("deal-steps.csv", "text/csv", csvText([say.stepHeadings(currency), ...rows]));
  };
  const entries = events.map((event) => {
    const party = partyOf(event);
    const href = event.event && mayOpenSales(deal, reader) && to("sale", event.event);
    const facts = [party && say[party], event.amountMinor && money(event.amountMinor, currency)];
    return {
      title: href ? <a href={href}>{nameOf(event)}</a> : nameOf(event),
      at: event.ms,
      detail: [facts.filter(Boolean).join(" · "), <UserNote text={event.reason} />],
    };
  });
  return (
    <Section
      title={say.timeline}
      actions={
        <Button icon={Download} label={common().download} onClick={save}>
          CSV
        </Button>
      }
    >
      <Timeline events={entries.toReversed()} />
    </Section>
  );
}
