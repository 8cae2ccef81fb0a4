import { plainAmount } from "circula/internal";
import { Download } from "lucide-preact";
import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Timeline } from "../../components/Timeline.tsx";
import { UserNote } from "../../components/UserText.tsx";
import { words as common } from "../../components/words.ts";
import { words } from "../../deals/words.ts";
import { csvText, downloadText, textCell } from "../../download.ts";
import { type Step, stepName } from "../../ledger/timeline.ts";
import { isoDay } from "../../time.ts";
import { type Deal, mayOpenSales } from "./load.ts";

export function History({ deal, reader }: { deal: Deal; reader: string | undefined }) {
  const { currency } = deal.terms;
  const { steps, problem } = deal.timeline;
  const say = words();
  if (problem) return <Problem problem={problem} />;
  const nameOf = (step: Step) =>
    step.milestone && deal.milestones.length > 1
      ? say.ofMilestone(stepName(step), step.milestone)
      : stepName(step);
  const save = () => {
    const rows = steps.map((step) => {
      const amount = step.amount_minor ? plainAmount(BigInt(step.amount_minor), currency) : "";
      return [
        textCell(nameOf(step)),
        isoDay(Number(step.time_ms)),
        step.party ? textCell(deal.terms[step.party]) : "",
        amount,
      ];
    });
    downloadText("deal-steps.csv", "text/csv", csvText([say.stepHeadings(currency), ...rows]));
  };
  const entries = steps.map((step) => {
    const href = step.event && mayOpenSales(deal, reader) && to("sale", step.event);
    const facts = [step.party && say[step.party], step.amount_minor && money(step.amount_minor, currency)];
    return {
      title: href ? <a href={href}>{nameOf(step)}</a> : nameOf(step),
      at: step.time_ms,
      detail: [facts.filter(Boolean).join(" · "), <UserNote text={step.reason} />],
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
