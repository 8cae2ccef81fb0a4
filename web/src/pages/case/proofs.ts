// The proofs of a case, and the case file: concatenated bundles, which verify.html accepts.

import type { JsonObject } from "circula";
import type { History } from "../../ledger/history.ts";
import { proofFile } from "../../proof/check.ts";
import { momentsOf, namedIn } from "../../proof/details.ts";
import { historyProof, isSame, valueProof } from "../../proof/same.ts";
import type { ProofState } from "../../proof/use_proof.ts";
import type { Checkable } from "../../proof/use_proofs.ts";
import { historiesOf } from "../title/proofs.ts";
import type { CaseRecord } from "./load.ts";
import { distinct } from "./load.ts";
import type { GuaranteePosting } from "./money.ts";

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

function historiesIn({ titles, made, objections, pledges, money }: CaseRecord): History[] {
  return distinct([
    ...titles.flatMap(({ register }) => historiesOf(register)),
    ...[...made, ...objections, ...pledges, ...money.sales, ...money.agreements].map(
      ({ history }) => history,
    ),
  ]);
}

/** Beyond this many supporting proofs, events have no time and organisations no name. */
const detailsMax = 500;

/** Every proof that was fetched, even one that does not match, followed by proofs of names and posting times. */
export async function fileOf(record: CaseRecord, found: readonly ProofState[]): Promise<string> {
  const files = found.flatMap((one) => ("file" in one ? [one] : []));
  const shown = files.flatMap(({ checked: { proven } }) =>
    proven ? [proven.fields ?? {}, proven.events.map(({ fields }) => fields ?? {})] : [],
  );
  const names = namedIn(shown.flat()).filter((subject) => subject.startsWith("org/"));
  const details = [...names.map((subject) => `/v1/proofs/${subject}`), ...momentsOf(historiesIn(record))];
  const texts: string[] = files.map(({ file }) => file);
  // Sequential, because nodes limit concurrent requests.
  for (const path of details.slice(0, detailsMax)) texts.push(await proofFile(path).catch(() => ""));
  return [...new Set(texts)].join("");
}
