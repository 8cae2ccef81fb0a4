import type { Shape } from "circula";
import { to } from "../../../address.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { statusOf } from "../../../ledger/assessments/reports.ts";
import { words as terms } from "../../../ledger/assessments/words.ts";
import type { AttestationFields } from "../../../ledger/attestation_forms.ts";
import { ledgerTime } from "../../../ledger/clock.ts";
import { subjectFields } from "../../../ledger/subject_fields.ts";
import { useLoaded } from "../../../loaded.ts";
import { words } from "./words.ts";

async function isBlocked(subject: string, signal: AbortSignal): Promise<boolean> {
  if (!(await subjectFields<Shape<"Terms">>("config/terms", signal))?.compliance_required) return false;
  const fields = await subjectFields<AttestationFields>(subject, signal);
  return !fields || statusOf({ subject, fields }, await ledgerTime(signal)) !== "valid";
}

/** Warns before the form is filled in. The dry run before signing applies the rule itself. */
export function ComplianceNotice({ product, version }: { product: string; version: number }) {
  const subject = `attestation/${product}/compliance/${version}`;
  const blocked = useLoaded((signal) => isBlocked(subject, signal), [subject]);
  if (!blocked.value) return null;
  const say = words();
  return (
    <Banner
      tone="warning"
      title={say.complianceRequired}
      actions={
        <Button href={to("assessments", { tab: "assessors", for: "compliance" })}>{terms().howTo}</Button>
      }
    >
      {say.complianceMissing(version, product)}
    </Banner>
  );
}
