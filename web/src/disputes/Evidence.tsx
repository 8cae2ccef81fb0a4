import { FileCheck } from "../components/FileCheck.tsx";
import { Timeline } from "../components/Timeline.tsx";
import { Documents } from "../documents/Documents.tsx";
import type { DisputeFields } from "../ledger/deal/disputed.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { moment } from "../time.ts";
import { stageOf } from "./dispute.tsx";
import { words } from "./words.ts";

/** The steps of a dispute, with their files. A file received outside the portal can be checked against its digest. */
export function Evidence({ id, of: fields }: { id: string; of: DisputeFields }) {
  const say = words();
  const steps = fields.submissions.map(({ by = "", submitted_at_s, evidence }) => ({
    title: by === fields.buyer ? say.buyersEvidence : say.sellersEvidence,
    at: `${submitted_at_s}000`,
    detail: <Organisation oid={by} />,
    digest: evidence?.digest,
  }));
  if (fields.status !== "open") {
    steps.push({
      title: say.stages[stageOf(fields, 0)],
      at: `${fields.ended_at_s}000`,
      detail: <Organisation oid={fields.ended_by} />,
      digest: fields.document?.digest,
    });
  }
  steps.reverse();
  const matches = new Map(
    steps.flatMap(({ digest, title, at }) =>
      digest ? [[digest, say.matches(title, moment(at))] as const] : [],
    ),
  );
  return (
    <>
      <Timeline events={steps} />
      <Documents
        of={[`dispute/${id}`]}
        version={String(steps.length)}
        labels={
          new Map(
            steps.map(({ digest = "", title }) => [
              digest,
              digest === fields.document?.digest ? say.award : title,
            ]),
          )
        }
        isPart
        hasCheck
      />
      {matches.size > 0 && (
        <FileCheck label={say.checkFile} hint={say.checkHint} matches={matches} mismatch={say.mismatch} />
      )}
    </>
  );
}
