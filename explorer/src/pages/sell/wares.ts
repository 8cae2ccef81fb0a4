// What an organisation can sell, where, and by which agreement its income is shared.

import type { Shape } from "circula";
import { ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { nameOf } from "../../ledger/names.ts";
import { relatedTo } from "../../ledger/related.ts";

export interface Ware {
  readonly id: string;
  readonly title: string;
  readonly versions: number;
  /** Of its certificate; 0 when it has none. */
  readonly validToMs: number;
  readonly isCertified: boolean;
  /** Of right O, who decide together. */
  readonly holders: readonly Holder[];
}

export interface Holder {
  readonly oid: string;
  readonly ppm: number;
}

export interface Place {
  readonly exchange: string;
  readonly name: string;
}

export interface Market {
  readonly wares: readonly Ware[];
  readonly exchanges: readonly Place[];
  readonly nowMs: number;
}

/** Of more the last ones are not offered: each is a question to the node. */
const mostWares = 200;

export async function loadMarket(oid: string, signal: AbortSignal): Promise<Market> {
  const [rights, exchanges, clock] = await Promise.all([
    relatedTo<{ holders: readonly Holder[] }>(`org/${oid}`, ["right"], signal),
    loadExchanges(signal),
    ask<{ ledger_time_ms: string }>("/v1/clock", { signal }),
  ]);
  const owned = rights.filter(({ id, fields }) => {
    const isHolder = fields.holders.some((holder) => holder.oid === oid && holder.ppm > 0);
    return id.startsWith("pd-") && id.endsWith("/O") && isHolder;
  });
  const wares = await Promise.all(
    owned.slice(0, mostWares).map(({ id, fields }) => loadWare(id.slice(0, -2), fields.holders, signal)),
  );
  return { wares, exchanges, nowMs: Number(clock.ledger_time_ms) };
}

async function loadWare(id: string, holders: readonly Holder[], signal: AbortSignal): Promise<Ware> {
  const { fields } = await ask<Subject<Required<Shape<"ProductState">>>>(`/v1/subjects/product/${id}`, {
    signal,
  });
  const { title, versions, valid_to_s = "0", status, retired } = fields;
  const isCertified = status === "certified" && !retired;
  return { id, title, versions, validToMs: Number(valid_to_s) * 1000, isCertified, holders };
}

/** Those that can be paid in yuan: a settlement bank keeps their members' accounts. */
async function loadExchanges(signal: AbortSignal): Promise<Place[]> {
  const query = new URLSearchParams({ prefix: "bank/", limit: "1000" });
  const { subjects } = await ask<{ subjects: { id: string }[] }>(`/v1/subjects?${query}`, { signal });
  const oids = subjects.map(({ id }) => id.split("/")).filter(([, currency]) => currency === "CNY");
  return Promise.all(
    oids.map(async ([exchange = ""]) => ({ exchange, name: (await nameOf(`org/${exchange}`)) ?? exchange })),
  );
}

export interface Sharing {
  readonly agreement: string;
  readonly currency: string;
  readonly terms: Shape<"AgreementTerms">;
  readonly isConfidential: boolean;
}

/** The agreement that is in force for a product, if there is one. */
export async function sharingOf(
  product: string,
  nowMs: number,
  signal: AbortSignal,
): Promise<Sharing | undefined> {
  const named = await relatedTo<Shape<"AgreementState">>(`product/${product}`, ["agreement"], signal);
  const found = named.find(({ fields }) => fields.product === product);
  const periods = found?.fields.versions ?? [];
  const at = periods.findLastIndex(({ from_s }) => Number(from_s) * 1000 <= nowMs);
  const ends = Number(periods[at]?.to_s ?? 0) * 1000;
  if (!found || at < 0 || (ends !== 0 && ends <= nowMs)) return undefined;
  const termsIn = async (kind: string) => {
    const path = `/v1/subjects/${kind}/${found.id}/${at + 1}`;
    return (await ask<Subject<Shape<"AgreementVersionState">>>(path, { signal })).fields.terms ?? {};
  };
  const published = await termsIn("agreement");
  const isConfidential = !published.steps?.length;
  const terms = isConfidential ? await termsIn("terms") : published;
  return { agreement: found.id, currency: found.fields.currency ?? "", terms, isConfidential };
}

/** Whose signatures are most of right O: one's own, and of the others as few as possible. */
export function deciders(holders: readonly Holder[], oid: string): string[] {
  const ordered = holders.toSorted((a, b) => Number(b.oid === oid) - Number(a.oid === oid) || b.ppm - a.ppm);
  const signing: string[] = [];
  let ppm = 0;
  for (const holder of ordered) {
    if (ppm > 500_000) break;
    signing.push(holder.oid);
    ppm += holder.ppm;
  }
  return signing;
}
