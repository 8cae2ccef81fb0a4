// Derives from the ledger how far an asset or product is from being on sale.
// A seller signs in stages, because a product requires certified inputs, and an agreement a certified
// product.

import type { Answer, Shape } from "circula";
import { hasApprovalInbox } from "circula/internal";
import { ask } from "../api.ts";
import type { RelatedSubject } from "../api_types.ts";
import { imported } from "../components/lazy.tsx";
import { statusOf } from "../ledger/assessments/reports.ts";
import type { AttestationFields } from "../ledger/attestation_forms.ts";
import { byDeadline, loadTasks, type Next, titleOf } from "../ledger/deal/next.ts";
import { isProduct, type Title } from "../ledger/holdings.ts";
import { titleSubject } from "../ledger/names.ts";
import { subjectsOfTitles } from "../ledger/offers.ts";
import { subjectFields, subjectsById } from "../ledger/queries.ts";
import { stateOf } from "../ledger/titles.ts";
import type { StageRequest } from "./requests.ts";

/** A listing includes its split, unless one is in force. "split" is a split alone. */
export type Stage = "data" | "product" | "assessment" | "listing" | "split";
export type Agreement = RelatedSubject<Shape<"AgreementState">>;

export interface Seller {
  readonly oid: string;
  readonly chainId: string;
  readonly nowMs: number;
  readonly rules: number;
  readonly terms: Shape<"Terms">;
  readonly requests: readonly StageRequest[];
}

export interface Position {
  readonly stage: Stage;
  /** "scheduled": the revenue agreement has yet to start. */
  readonly turn: "seller" | "registrar" | "assessor" | "signers" | "scheduled" | "ended" | "done";
}

export interface Progress extends Position {
  readonly title: Title;
  /** The title's status, or "lapsed" or "retired". */
  readonly state: string;
  /** Pending actions on the title and its objections, with the id of their subject. */
  readonly tasks: readonly (Next & { readonly id: string })[];
  readonly request: StageRequest | undefined;
  readonly agreement: Agreement | undefined;
  readonly lacksAssessment: boolean;
  /** An accredited assessor's compliance report that awaits its clients' signatures. */
  readonly report: StageRequest | undefined;
}

export async function loadSeller(oid: string, signal: AbortSignal): Promise<Seller> {
  const status = await ask<Answer<"getStatus">>("/v1/status", { signal });
  const seller = {
    oid,
    chainId: status.chain_id,
    nowMs: Number(status.ledger_time_ms),
    rules: status.rules.in_force,
  };
  if (!hasApprovalInbox(seller.rules)) return { ...seller, terms: {}, requests: [] };
  const [terms = {}, requests] = await Promise.all([
    subjectFields<Shape<"Terms">>("config/terms", signal),
    imported(import("./requests.ts")).then(({ loadRequests }) => loadRequests(oid, seller.nowMs, signal)),
  ]);
  return { ...seller, terms, requests };
}

/** Ignores the prefix, because a record does not specify whether an id is that of an asset or a product. */
const requestsFor = ({ requests }: Seller, id: string) =>
  requests.filter(({ title }) => title.slice(3) === id.slice(3));

export const newestRequest = (seller: Seller, id: string) =>
  requestsFor(seller, id).find(({ stage }) => stage !== "assessment");

/** The seller's own newest request of this stage, unless it took effect. */
export function unsignedBy(seller: Seller, id: string, stage: Stage) {
  const request = requestsFor(seller, id).find((one) => one.stage === stage && one.requester === seller.oid);
  return request?.status === "executed" ? undefined : request;
}

export const isSignable = (report: StageRequest | undefined, { oid }: Seller) =>
  report?.waitingFor.every((signer) => signer === oid);

/** Those of the ids, such as "pd-…/compliance/1", that are in force. */
export async function attestedAmong(ids: readonly string[], { nowMs }: Seller, signal: AbortSignal) {
  const found = await subjectsById<AttestationFields>("attestation", ids, signal);
  return new Set(found.filter((one) => statusOf(one, nowMs) === "valid").map(({ id }) => id));
}

const complianceOf = ({ id, fields }: Title) => `${id}/compliance/${fields.versions}`;
const credentialOf = ({ requester }: StageRequest) => `${requester}/credential/compliance`;

/** The number of the version in force, or 0. */
export function versionInForce(agreement: Agreement | undefined, nowMs: number): number {
  const versions = agreement?.fields.versions ?? [];
  const index = versions.findLastIndex(({ from_s }) => Number(from_s) * 1000 <= nowMs);
  const endMs = Number(versions[index]?.to_s ?? 0) * 1000;
  return endMs === 0 || endMs > nowMs ? index + 1 : 0;
}

export const nextStartMs = (agreement: Agreement | undefined, nowMs: number) =>
  agreement?.fields.versions.map(({ from_s }) => Number(from_s) * 1000).find((ms) => ms > nowMs);

export const stateOfTitle = (title: Title, { nowMs }: Seller) =>
  title.fields.retired ? "retired" : stateOf(title, nowMs);

/** Makes requests for each title. `needs` omits those of the tasks or the agreement. */
export async function loadProgress(
  seller: Seller,
  titles: readonly Title[],
  signal: AbortSignal,
  needs: Record<"tasks" | "agreement", (title: Title) => boolean> = {
    tasks: () => true,
    agreement: () => true,
  },
): Promise<Progress[]> {
  const assessed = seller.terms.compliance_required ? titles.filter(({ id }) => isProduct(id)) : [];
  const reports = seller.requests.filter(({ stage, status }) => stage === "assessment" && status === "open");
  const [subjects, agreements, attested] = await Promise.all([
    Promise.all(
      titles
        .filter(needs.tasks)
        .map(({ id }) => loadTasks({ of: titleSubject(id), kind: "asset,product,objection" }, signal)),
    ).then((lists) => [...new Map(lists.flat().map((one) => [one.subject, one])).values()]),
    subjectsOfTitles<Agreement["fields"]>(
      "agreement",
      titles.filter(needs.agreement).map(({ id }) => id),
      signal,
    ),
    attestedAmong([...assessed.map(complianceOf), ...reports.map(credentialOf)], seller, signal),
  ]);
  const agreementOf = new Map(agreements.map((agreement) => [agreement.fields.product, agreement]));
  return titles.map((title) => {
    const lacksAssessment = assessed.includes(title) && !attested.has(complianceOf(title));
    const facts = {
      title,
      state: stateOfTitle(title, seller),
      request: newestRequest(seller, title.id),
      agreement: agreementOf.get(title.id),
      lacksAssessment,
      report: requestsFor(seller, title.id).find(
        (one) => lacksAssessment && reports.includes(one) && attested.has(credentialOf(one)),
      ),
      tasks: subjects
        .filter((subject) => titleOf(subject) === title.id)
        .flatMap(({ id, tasks }) => tasks.map((task) => ({ ...task, id })))
        .sort(byDeadline),
    };
    return { ...facts, ...position(facts, seller) };
  });
}

function position(facts: Omit<Progress, keyof Position>, seller: Seller): Position {
  const { title, state, request, agreement, lacksAssessment, report } = facts;
  const registration = isProduct(title.id) ? "product" : "data";
  if (state === "applied" || state === "notice") return { stage: registration, turn: "registrar" };
  if (state !== "certified") return { stage: registration, turn: "ended" };
  if (registration === "data") return { stage: "product", turn: "seller" };
  const changesSplit = request?.stage === "split" && title.fields.live_listings;
  if (request?.status === "open" && !changesSplit) return { stage: "listing", turn: "signers" };
  if (title.fields.live_listings) return { stage: "listing", turn: "done" };
  if (lacksAssessment && !isSignable(report, seller)) return { stage: "assessment", turn: "assessor" };
  const isScheduled = !versionInForce(agreement, seller.nowMs) && nextStartMs(agreement, seller.nowMs);
  return { stage: "listing", turn: isScheduled ? "scheduled" : "seller" };
}
