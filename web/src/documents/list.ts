// Asks the portals which documents they have.

import type { Shape } from "circula";
import { isPurchase } from "../ledger/deal/standing_offer.ts";
import { historyOf } from "../ledger/history.ts";
import { ifFound, ifReadable, readSubject } from "../ledger/queries.ts";
import { askPortal, type Portal } from "../portal/client.ts";
import type { PortalDocument } from "../portal/types.ts";
import { documentDigests, type RecordedDigest } from "./fields.ts";
import { portalsOf } from "./portals.ts";
import type { Access } from "./transfer.ts";

export interface Listed extends Access {
  /** The subject whose record contains the digest. */
  readonly subject: string;
  readonly document: PortalDocument;
}

const digestsAtOnce = 32;

/** Undefined if the portal refuses. */
async function askFor(portal: Portal, query: { of?: string; digests?: string }, signal: AbortSignal) {
  const path = `/v1/documents?${new URLSearchParams(query)}`;
  return (
    await ifReadable(askPortal<{ documents: PortalDocument[] }>(portal, path, { signal, about: query.of }))
  )?.documents;
}

/** A draft file has no subject, and a portal does not cover every subject. It may still have uploads for the reader. */
async function listAt(
  portal: Portal,
  subject: string,
  digests: readonly string[],
  signal: AbortSignal,
): Promise<Listed[]> {
  const covered = await askFor(portal, { of: subject }, signal);
  if (covered) return covered.map((document) => ({ document, portal, subject, of: subject }));
  const own: PortalDocument[] = [];
  for (let at = 0; at < digests.length; at += digestsAtOnce)
    own.push(
      ...((await askFor(portal, { digests: digests.slice(at, at + digestsAtOnce).join() }, signal)) ?? []),
    );
  return own.map((document) => ({ document, portal, subject }));
}

const best = (copies: readonly Listed[]) =>
  copies.find(({ document }) => document.status === "stored") ??
  copies.find(({ document }) => document.status !== "missing") ??
  copies.find(({ of }) => of) ??
  copies[0];

/** One entry for each wanted digest. A portal contributes only the file's description and salt, never a digest. */
export async function findDocuments(
  subject: string,
  wanted: readonly RecordedDigest[],
  candidates: readonly [Portal, ...Portal[]],
  signal: AbortSignal,
): Promise<Listed[]> {
  const digests = wanted.map(({ digest }) => digest);
  const all = (
    await Promise.all(candidates.map((portal) => listAt(portal, subject, digests, signal)))
  ).flat();
  return wanted.map(({ digest, field, salted }) => {
    const found = best(all.filter(({ document }) => document.digest === digest));
    const { salt, ...rest } = found?.document ?? { status: "missing" as const, salt: undefined };
    const document = { ...rest, digest, field, ...(salted && salt && { salt }) };
    return { portal: candidates[0], subject, ...found, document };
  });
}

/** The subject whose signers disclosed a contract's text. A purchase has that of its standing offer. */
async function sourceOfText(subject: string, signal: AbortSignal): Promise<string> {
  if (!subject.startsWith("contract/")) return subject;
  const contract = await ifFound(readSubject<Shape<"ContractState">>(subject, signal));
  return contract && isPurchase(contract) ? `offer/${contract.fields.listing}` : subject;
}

/** The documents in a subject's history, oldest first. */
export async function documentsOf(subject: string, signal: AbortSignal): Promise<Listed[]> {
  const wanted = documentDigests((await historyOf(subject, signal))?.rows);
  if (wanted.length === 0) return [];
  const [source, portals] = await Promise.all([sourceOfText(subject, signal), portalsOf(subject)]);
  if (source === subject) return findDocuments(subject, wanted, portals, signal);
  const find = (of: string, isText: boolean) => {
    const some = wanted.filter(({ field }) => (field === "text") === isText);
    return some.length > 0 ? findDocuments(of, some, portals, signal) : [];
  };
  return (await Promise.all([find(source, true), find(subject, false)])).flat();
}
