// A dated extract: one document that proves the holders of each right at the end of a day.

import { askForText } from "../../api.ts";
import { type History, until } from "../../ledger/history.ts";
import { documentOf } from "../../proof/check.ts";
import { momentsOf } from "../../proof/details.ts";
import { dayAfter, startOf } from "./day.ts";
import type { Register } from "./register.ts";

/** Beyond this many supporting proofs, changes appear without their date. */
const detailsMax = 300;

/** The holders follow from every earlier change, so the proven period starts at time 0. */
export const datedProofPath = ({ subject }: History, day: string) =>
  `/v1/proofs/${subject}?from=1970-01-01T00:00:00Z&to=${dayAfter(day)}`;

/** Without a day, the extract is as of the newest final block. */
export async function extractOf(
  { registered, certificate, rights, names }: Register,
  day: string | undefined,
): Promise<string> {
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
