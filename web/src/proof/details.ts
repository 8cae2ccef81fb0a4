// What stands beside a saved proof, so that whoever checks it reads names and not only codes: FILE.details has a proof for
// each of them (docs/reference/proofs.md).

import type { Json } from "circula";
import { isOrganisationCode } from "circula/internal";
import type { HistoryRow } from "../ledger/history.ts";
import { proofFile } from "./check.ts";
import type { Proven } from "./checked.ts";

/** 500 organisations, and 500 ids that are tried as an asset and as a product. Further ones appear by id only. */
const mostNames = 1500;
const batchSize = 50;

export async function detailsOf({ subject, fields, events }: Proven): Promise<string> {
  const named = namedIn([subject.split(/[/@]/), fields ?? {}, events.map((event) => event.fields ?? {})]);
  const [, title] = /^(?:right|title)\/([0-9a-f]{32})/.exec(subject) ?? [];
  if (title) named.unshift(`asset/${title}`, `product/${title}`);
  const proofs: string[] = [];
  while (proofs.length < Math.min(named.length, mostNames)) {
    const batch = named.slice(proofs.length, proofs.length + batchSize);
    proofs.push(...(await Promise.all(batch.map((each) => proofFile(`/v1/proofs/${each}`).catch(() => "")))));
  }
  const isThere = (proof: string) => proof !== "" && !proof.includes('"kind": "absence"');
  return proofs.filter(isThere).join("");
}

/** The subjects that have names for the codes and ids in it. */
export function namedIn(value: Json): string[] {
  const subjects = new Set<string>();
  const look = (one: Json | undefined) => {
    if (typeof one === "object" && one !== null) Object.values(one).forEach(look);
    if (typeof one !== "string") return;
    if (isOrganisationCode(one)) subjects.add(`org/${one}`);
    // The same bytes may be an asset or a product, and one of the two is not there.
    const [, id] = /^(?:as|pd)-([0-9a-z]{26})$/.exec(one) ?? [];
    if (id) subjects.add(`asset/as-${id}`).add(`product/pd-${id}`);
  };
  look(value);
  return [...subjects];
}

export interface TimedEvents {
  readonly subject: string;
  readonly rows: readonly Pick<HistoryRow, "index" | "time_ms">[];
}

/** A proof of the millisecond in which an entry was posted, once for each entry. */
export function momentsOf(histories: readonly TimedEvents[]): string[] {
  const moments = new Map<string, string>();
  for (const { subject, rows } of histories) {
    for (const { index, time_ms } of rows) {
      const next = BigInt(time_ms) + 1n;
      moments.set(index, `/v1/proofs/${subject}?from=${timeOf(time_ms)}&to=${timeOf(next)}`);
    }
  }
  return [...moments.values()];
}

const timeOf = (ms: string | bigint) => encodeURIComponent(new Date(Number(ms)).toISOString());
