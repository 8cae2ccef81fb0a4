// A dated extract: one document that proves the holders of each right, and their pledges, at the end of a day.

import { until } from "../../ledger/history.ts";
import { pledgesAt } from "../../ledger/pledged.ts";
import { unlessWithheld } from "../../ledger/queries.ts";
import { documentOf, proofFile } from "../../proof/check.ts";
import { momentsOf } from "../../proof/details.ts";
import { isoDay } from "../../time.ts";
import { dayAfter, startOf } from "./day.ts";
import { datedProofPath, holdingHistories } from "./proofs.ts";
import { readRegister } from "./register.ts";

/** Beyond this many supporting proofs, changes appear without their date. */
const detailsMax = 300;

/** Today's extract is as of the newest final block. */
export async function extractOf(id: string, date: string): Promise<string> {
  // A download continues if the user leaves the page.
  const register = await readRegister(id, new AbortController().signal);
  const { registered, certificate, pledges, names, nowMs } = register;
  const day = date === isoDay(nowMs) ? undefined : date;
  const lastMs = day ? startOf(dayAfter(day)) - 1 : Number.POSITIVE_INFINITY;
  const histories = holdingHistories(register).map((history) => ({
    ...history,
    rows: until(history, lastMs),
  }));
  const proofs = await Promise.all(
    histories.map((history) =>
      proofFile(day ? datedProofPath(history, day) : `/v1/proofs/${history.subject}?history=1`),
    ),
  );
  const lenders = pledgesAt(pledges, lastMs).map(({ lender }) => lender);
  const organisations = [...new Set([registered.fields.registrar, ...names.keys(), ...lenders])].flatMap(
    (oid) => (oid ? `org/${oid}` : []),
  );
  const subjects = [registered.subject, ...(certificate ? [certificate.subject] : []), ...organisations];
  const paths = [...subjects.map((subject) => `/v1/proofs/${subject}`), ...momentsOf(histories)];
  let details = "";
  // Sequential, because nodes limit concurrent requests.
  for (const path of paths.slice(0, detailsMax)) details += (await unlessWithheld(proofFile(path))) ?? "";
  return documentOf(proofs, details);
}
