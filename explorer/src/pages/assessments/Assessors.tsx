import type { Shape } from "circula";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Section } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { accreditsAssessor, attestedId, statusOf } from "../../ledger/assessments/reports.ts";
import { words as terms } from "../../ledger/assessments/words.ts";
import type { AttestationFields } from "../../ledger/attestation_forms.ts";
import { nameColumn, textColumn } from "../../ledger/columns.tsx";
import { subjectsById } from "../../ledger/lookup.ts";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import { wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

async function loadAssessors(nowMs: number, signal: AbortSignal) {
  const credentials = (await publicSubjects<AttestationFields>("attestation/", signal)).filter(
    (one) => accreditsAssessor(one) && statusOf(one, nowMs) === "valid",
  );
  return (await subjectsById<Shape<"OrgState">>("org", credentials.map(attestedId), signal))
    .filter(({ fields }) => fields.status === "active")
    .map(({ id, fields }) => ({
      id,
      name: fields.profile?.name ?? id,
      activities: credentials
        .filter((one) => attestedId(one) === id)
        .map((one) => one.fields.scope?.activity),
    }));
}

/** With an `activity`, lists only the assessors that are accredited for it. */
export function Assessors({ nowMs, activity }: { nowMs: number; activity: string | null }) {
  const loaded = useLoaded((signal) => loadAssessors(nowMs, signal), []);
  const say = words();
  const { howTo, assessor, kinds } = terms();
  return (
    <>
      <Section title={howTo}>
        <ol>
          {Object.values(say.steps).map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
      </Section>
      <Answer of={loaded} isPart>
        {(all) => (
          <Table<(typeof all)[number]>
            caption={say.assessors}
            rows={all.filter(({ activities }) => !activity || activities.some((one) => one === activity))}
            columns={[
              nameColumn(assessor, "organisation", (row) => row),
              textColumn(say.activities, ({ activities }) =>
                activities.map((one) => wordFor(kinds, one)).join(" · "),
              ),
            ]}
            empty={
              <EmptyState
                title={say.noAssessors}
                action={<Button href={to("organisations")}>{say.organisations}</Button>}
              >
                {say.regulatorAccredits}
              </EmptyState>
            }
          />
        )}
      </Answer>
    </>
  );
}
