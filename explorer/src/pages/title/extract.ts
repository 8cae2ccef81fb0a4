// A dated extract: one document that proves the holders of each right at the end of a day.

import { askForText } from "../../api.ts";
import { until } from "../../ledger/history.ts";
import { documentOf } from "../../proof/check.ts";
import { momentsOf } from "../../proof/details.ts";
import { isoDay } from "../../time.ts";
import { dayAfter, startOf } from "./day.ts";
import { datedProofPath } from "./proofs.ts";
import { readRegister } from "./register.ts";

/** Beyond this many supporting proofs, changes appear without their date. */
const detailsMax = 300;

/** Today's extract is as of the newest final block. */
export async function extractOf(id: string, date: string): Promise<string> {
  // A download continues if the user leaves the page.
  const { registered, certificate, rights, names, nowMs } = await readRegister(
    id,
    new AbortController().signal,
  );
  const day = date === isoDay(nowMs) ? undefined : date;
  const lastMs = day ? startOf(dayAfter(day)) - 1 : Number.POSITIVE_INFINITY;
  const histories = rights.map(({ history }) => ({ ...history, rows: until(history, lastMs) }));
  const proofs = await Promise.all(
    histories.map((history) =>
      askForText(day ? datedProofPath(history, day) : `/v1/proofs/${history.subject}?history=1`),
    ),
  );
  const organisations = [registered.fields.registrar, ...names.keys()].flatMap((oid) =>
    oid ? `org/${oid}` : [],
  );
  const subjects = [registered.subject, ...(certificate ? [certificate.subject] : []), ...organisations];
  const paths = [...subjects.map((subject) => `/v1/proofs/${subject}`), ...momentsOf(histories)];
  let details = "";
  // Sequential, because nodes limit concurrent requests.
  for (const path of paths.slice(0, detailsMax)) details += await askForText(path);
  return documentOf(proofs, details);
}
