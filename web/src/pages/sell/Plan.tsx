// The stages, parties, waiting periods and requirements of selling on this chain.

import type { Shape } from "circula";
import { hasSecurityGates, hasTitles } from "circula/internal";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { Stepper } from "../../components/Stepper.tsx";
import { subjectFields } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import type { Position, Seller } from "../../selling/progress.ts";
import { words } from "./words.ts";

/** The ledger stores these parameters only after their first change. */
const initialTitleTerms = { accept_working_days: 3, examine_working_days: 10 };

async function loadPeriods(signal: AbortSignal) {
  const [parameters, terms] = await Promise.all([
    subjectFields<Shape<"Parameters">>("config/parameters", signal),
    subjectFields<Shape<"TitleTerms">>("config/title_terms", signal),
  ]);
  return { notice_working_days: 0, ...initialTitleTerms, ...parameters, ...terms };
}

export function Plan({ seller: { rules, terms }, stage, turn }: Position & { seller: Seller }) {
  const say = words();
  const periods = useLoaded(loadPeriods, []);
  const stages = (["data", "product", "assessment", "listing"] as const).filter(
    (name) => name !== "assessment" || terms.compliance_required,
  );
  const current = turn === "done" ? stages.length : stages.indexOf(stage === "split" ? "listing" : stage);
  const requirements = [
    [say.needs.files, say.filesNeeded],
    [say.needs.personal, hasSecurityGates(rules) ? say.personalNeeds : say.anonymiseFirst],
    [say.needs.important, [say.importantNeeds, terms.risk_required && say.importantRisk]],
  ] as const;
  return (
    <Answer of={periods} isPart>
      {({ accept_working_days, examine_working_days, notice_working_days }) => {
        const registration = [
          hasTitles(rules)
            ? say.examinationWithin(accept_working_days, examine_working_days)
            : say.examination,
          say.notice(notice_working_days),
        ];
        const steps = stages.map((name, at) => ({
          title: say.stages[name],
          note: at >= current && [say.plan[name], (name === "data" || name === "product") && registration],
        }));
        return (
          <Section title={turn === "seller" && say.procedure}>
            <Stepper current={current} steps={steps} />
            {turn === "seller" && current < 2 && <Facts rows={requirements} />}
          </Section>
        );
      }}
    </Answer>
  );
}
