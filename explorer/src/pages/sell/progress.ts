// Derives from the ledger how far an asset or product is from being on sale. The browser stores nothing.
import type { Answer, Shape } from "circula";
import { ask } from "../../api.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { imported } from "../../components/lazy.tsx";
import { byDeadline, loadTasks, type Next, titleOf } from "../../ledger/deal/next.ts";
import { isProduct, type Title } from "../../ledger/holdings.ts";
import { subjectsOfTitles } from "../../ledger/lookup.ts";
import { stateOf } from "../../ledger/titles.ts";
import type { StageRequest } from "./requests.ts";

export const stages = ["data", "product", "split", "listing"] as const;
export type Stage = (typeof stages)[number];
export type Agreement = RelatedSubject<Shape<"AgreementState">>;

export interface Seller {
  readonly oid: string;
  readonly nowMs: number;
  readonly rules: number;
  readonly requests: readonly StageRequest[];
}

export interface Progress {
  readonly title: Title;
  /** The title's status, or "lapsed" or "retired". */
  readonly state: string;
  readonly stage: Stage;
  /** "scheduled": the revenue agreement has yet to start. */
  readonly turn: "seller" | "registrar" | "signers" | "scheduled" | "ended" | "done";
  /** Pending actions on the title and its objections, with the id of their subject. */
  readonly tasks: readonly (Next & { readonly id: string })[];
  readonly request: StageRequest | undefined;
  readonly agreement: Agreement | undefined;
}

export async function loadSeller(oid: string, signal: AbortSignal): Promise<Seller> {
  const status = await ask<Answer<"getStatus">>("/v1/status", { signal });
  const seller = { oid, nowMs: Number(status.ledger_time_ms), rules: status.rules.in_force };
  if (seller.rules < 3) return { ...seller, requests: [] };
  const { loadRequests } = await imported(import("./requests.ts"));
  return { ...seller, requests: await loadRequests(oid, seller.nowMs, signal) };
}

/** Ignores the prefix, because a record does not specify whether an id is that of an asset or a product. */
export const newestRequest = ({ requests }: Seller, id: string) =>
  requests.find(({ title }) => title.slice(3) === id.slice(3));

/** The number of the version in force, or 0. */
export function versionInForce(agreement: Agreement | undefined, nowMs: number): number {
  const versions = agreement?.fields.versions ?? [];
  const index = versions.findLastIndex(({ from_s }) => Number(from_s) * 1000 <= nowMs);
  const endMs = Number(versions[index]?.to_s ?? 0) * 1000;
  return endMs === 0 || endMs > nowMs ? index + 1 : 0;
}

export const nextStartMs = (agreement: Agreement | undefined, nowMs: number) =>
  agreement?.fields.versions.map(({ from_s }) => Number(from_s) * 1000).find((ms) => ms > nowMs);

/** `scope` is the subject whose tasks include those of all the titles. */
export async function loadProgress(
  seller: Seller,
  titles: readonly Title[],
  scope: string,
  signal: AbortSignal,
): Promise<Progress[]> {
  const [subjects, agreements] = await Promise.all([
    loadTasks({ of: scope, kind: "asset,product,objection" }, signal),
    subjectsOfTitles<Agreement["fields"]>(
      "agreement",
      titles.map(({ id }) => id),
      signal,
    ),
  ]);
  const agreementOf = new Map(agreements.map((agreement) => [agreement.fields.product, agreement]));
  return titles.map((title) => {
    const facts = {
      title,
      state: title.fields.retired ? "retired" : stateOf(title, seller.nowMs),
      request: newestRequest(seller, title.id),
      agreement: agreementOf.get(title.id),
      tasks: subjects
        .filter((subject) => titleOf(subject) === title.id)
        .flatMap(({ id, tasks }) => tasks.map((task) => ({ ...task, id })))
        .sort(byDeadline),
    };
    return { ...facts, ...position(facts, seller.nowMs) };
  });
}

function position(
  { title, state, request, agreement }: Omit<Progress, "stage" | "turn">,
  nowMs: number,
): Pick<Progress, "stage" | "turn"> {
  const registration = isProduct(title.id) ? "product" : "data";
  if (state === "applied" || state === "notice") return { stage: registration, turn: "registrar" };
  if (state !== "certified") return { stage: registration, turn: "ended" };
  if (registration === "data") return { stage: "product", turn: "seller" };
  if (request?.status === "open") return { stage: request.stage, turn: "signers" };
  if (title.fields.live_listings) return { stage: "listing", turn: "done" };
  if (versionInForce(agreement, nowMs)) return { stage: "listing", turn: "seller" };
  return { stage: "split", turn: nextStartMs(agreement, nowMs) ? "scheduled" : "seller" };
}
