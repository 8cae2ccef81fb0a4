import type { Shape } from "circula";
import { to } from "../../address.ts";
import type { AttestationFields } from "../attestation_forms.ts";
import { ledgerTime, publicSubjects, subjectsById } from "../queries.ts";
import { accreditsAssessor, attestedId, statusOf } from "./reports.ts";

/** The active assessors with a credential in force: for this activity, if one is given. */
export async function loadAssessors(activity: string | null, signal: AbortSignal) {
  const [all, nowMs] = await Promise.all([
    publicSubjects<AttestationFields>("attestation/", signal),
    ledgerTime(signal),
  ]);
  const credentials = all.filter((one) => accreditsAssessor(one) && statusOf(one, nowMs) === "valid");
  return (await subjectsById<Shape<"OrgState">>("org", credentials.map(attestedId), signal))
    .filter(({ fields }) => fields.status === "active")
    .map(({ id, fields }) => ({
      id,
      name: fields.profile?.name ?? id,
      activities: credentials
        .filter((one) => attestedId(one) === id)
        .map((one) => one.fields.scope?.activity),
    }))
    .filter(({ activities }) => !activity || activities.some((one) => one === activity));
}

/** The thread with an assessor about a title, with a prefilled request. */
export const requestAddress = (title: string, assessor: string, activity: string | null) =>
  to("messages", `${title}.${assessor}`, { request: activity ?? "" });
