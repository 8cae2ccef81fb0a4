import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import type { Attestation } from "../../ledger/assessments/reports.ts";
import TitleAssessments from "../../ledger/assessments/TitleAssessments.tsx";
import { words } from "../../ledger/assessments/words.ts";
import type { Register } from "../../titles/register.ts";

interface Props {
  readonly register: Register;
  readonly attestations: readonly Attestation[];
  readonly reader: string | undefined;
  readonly isToday: boolean;
}

export default function Assessments({
  register: { registered, nowMs },
  attestations,
  reader,
  isToday,
}: Props) {
  const say = words();
  const { versions = 0, description } = registered.fields;
  const howTo = <Button href={to("assessments", { tab: "assessors" })}>{say.howTo}</Button>;
  return (
    <>
      {!isToday && <p class="quiet">{say.current}</p>}
      <TitleAssessments
        {...{ attestations, nowMs, reader }}
        version={versions}
        claimed={description?.standards ?? []}
      />
      {attestations.length === 0 ? (
        <EmptyState title={say.none} action={howTo} />
      ) : (
        reader && <div class="actions">{howTo}</div>
      )}
    </>
  );
}
