// The proofs of a case, and the case file: concatenated bundles, which verify.html accepts.

import type { JsonObject } from "circula";
import type { History } from "../../ledger/history.ts";
import { proofFile } from "../../proof/check.ts";
import { momentsOf, namedIn, type TimedEvents } from "../../proof/details.ts";
import { historyProof, isSame, valueProof } from "../../proof/same.ts";
import type { ProofState } from "../../proof/use_proof.ts";
import type { Checkable } from "../../proof/use_proofs.ts";
import type { CaseRecord, CaseTitle } from "./load.ts";
import { distinct } from "./load.ts";
import type { GuaranteePosting } from "./money.ts";

/** The titles to the data were loaded from proofs, so they need no further check. */
export function proofsOf(record: CaseRecord): Checkable[] {
  const { agreements, sales, guarantees } = record.money;
  const values = [
    ...record.orders,
    ...record.orders.flatMap(({ recall }) => recall ?? []),
    ...record.seizures,
    ...record.deals,
    ...agreements,
    ...agreements.flatMap(({ terms }) => terms.filter((one) => one !== undefined)),
    ...sales.flatMap(({ splits }) => splits),
  ];
  return [
    ...historiesIn(record).map(historyProof),
    ...values.map(valueProof),
    ...guarantees.map(guaranteeProof),
  ];
}

/** Proves only the millisecond of the posting, to keep the party's other income out of the file as far as possible. */
function guaranteeProof({ subject, row }: GuaranteePosting): Checkable {
  const [href = ""] = momentsOf([{ subject, rows: [row] }]);
  return {
    href,
    agrees: ({ events }) =>
      events.some(({ index, fields }) => index === row.index && isSame(row.fields as JsonObject, fields))
        ? "same"
        : "other",
  };
}

function historiesIn({ made, objections, pledges, money }: CaseRecord): History[] {
  const all = [...made, ...objections, ...pledges, ...money.sales, ...money.agreements];
  return distinct(all.map(({ history }) => history));
}

/** The events of a title's proofs whose times its story has. */
function timedEvents({ story, proofs }: CaseTitle): TimedEvents[] {
  const times = new Map(story.events.map(({ entry, timeMs }) => [String(entry), String(timeMs)]));
  return proofs
    .flatMap((proof) => ("checked" in proof && proof.checked.proven) || [])
    .map(({ subject, events }) => ({
      subject,
      rows: events.flatMap(({ index }) => {
        const time_ms = times.get(index);
        return time_ms ? { index, time_ms } : [];
      }),
    }));
}

/** Beyond this many supporting proofs, events have no time and organisations no name. */
const detailsMax = 500;

/** Every proof that was fetched, even one that does not match, followed by proofs of names and posting times. */
export async function fileOf(record: CaseRecord, found: readonly ProofState[]): Promise<string> {
  const files = found.flatMap((one) => ("file" in one && !one.checked.entries ? [one] : []));
  const shown = files.flatMap(({ checked: { proven } }) =>
    proven ? [proven.fields ?? {}, proven.events.map(({ fields }) => fields ?? {})] : [],
  );
  const names = namedIn(shown.flat()).filter((subject) => subject.startsWith("org/"));
  const moments = momentsOf([...record.titles.flatMap(timedEvents), ...historiesIn(record)]);
  const details = [...names.map((subject) => `/v1/proofs/${subject}`), ...moments];
  const texts: string[] = files.map(({ file }) => file);
  // Sequential, because nodes limit concurrent requests.
  for (const path of details.slice(0, detailsMax)) texts.push(await proofFile(path).catch(() => ""));
  return [...new Set(texts)].join("");
}
