// Agreements as their subjects have them, and which version of them had to share a sale.
import { toHex } from "../crypto/bytes.ts";
import {
  AgreementState,
  type AgreementTerms,
  AgreementVersionState,
  type EventNodeState,
  type EventSettled,
} from "../generated/messages.ts";
import { contentAs, type StateValue } from "../proof/subject.ts";
import { objectText } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import type { MessageType } from "../wire/message.ts";
import type { RevenueAgreement } from "./agreement.ts";
import { checkTerms } from "./agreement_check.ts";
import { readTerms } from "./ledger_terms.ts";
import { differs, type RecordedEvent } from "./recorded_event.ts";

/** By the keys of the subjects: what their bundles prove, such as `BundleFacts`. */
export type ProvenSubjects = ReadonlyMap<string, { readonly value?: StateValue }>;

/** A node of a sale, or a line of somebody's income. */
export interface Shared {
  readonly agreement: Uint8Array;
  readonly version: number;
}

const stateKey = ({ agreement }: Shared) => `agreement/${toHex(agreement)}`;
const versionKey = (shared: Shared) => `${stateKey(shared)}/${shared.version}`;

function proven<T extends object>(
  type: MessageType<T>,
  key: string,
  subjects: ProvenSubjects,
): T | undefined {
  const content = subjects.get(key)?.value?.content;
  return content && contentAs(type, content);
}

/** The public subject of a confidential version contains no terms. */
function termsKey(shared: Shared, subjects: ProvenSubjects): string {
  const version = proven(AgreementVersionState, versionKey(shared), subjects);
  return version && !version.terms
    ? `terms/${toHex(shared.agreement)}/${shared.version}`
    : versionKey(shared);
}

/**
 * The keys of the subjects required to recompute these nodes or lines. Call it again with the fetched subjects as `known`:
 * the result then includes the terms of confidential versions.
 */
export function subjectsNeeded(shared: Iterable<Shared>, known: ProvenSubjects = new Map()): string[] {
  const keys = [...shared].flatMap((each) => [stateKey(each), versionKey(each), termsKey(each, known)]);
  return [...new Set(keys)].sort();
}

/** The terms of a public or confidential version, if `subjects` contains them. */
export function provenTerms(shared: Shared, subjects: ProvenSubjects): AgreementTerms | undefined {
  return proven(AgreementVersionState, termsKey(shared, subjects), subjects)?.terms;
}

export interface ProvenVersion {
  readonly state: AgreementState;
  readonly terms: RevenueAgreement;
}

/** E_NOT_FOUND when a subject is missing, E_PROOF for terms that no ledger accepts. */
export function versionOf(shared: Shared, subjects: ProvenSubjects, place: string): ProvenVersion {
  const state = proven(AgreementState, stateKey(shared), subjects);
  const terms = provenTerms(shared, subjects);
  const name = `${objectText("agreement", shared.agreement)}@${shared.version}`;
  if (!state || !terms) throw new LedgerError("E_NOT_FOUND", `${name} is needed`, place);
  try {
    const read: RevenueAgreement = {
      agreement: objectText("agreement", shared.agreement),
      version: BigInt(shared.version),
      product: objectText("product", state.product),
      effective_from: 0n, // whether it was in force is asked of `state`
      ...readTerms(terms),
    };
    checkTerms(read);
    return { state, terms: read };
  } catch (fault) {
    throw fault instanceof LedgerError ? differs(place, `${name}: ${fault.message}`) : fault;
  }
}

/**
 * The versions that the nodes of a sale name, by product, when they are those that had to be taken: docs/reference/income.md, "Income on the ledger". E_PROOF at the first that is another one.
 */
export function statedVersions(
  event: RecordedEvent,
  subjects: ProvenSubjects,
): Map<string, RevenueAgreement> {
  const stated = new Map<string, RevenueAgreement>();
  for (const [path, node] of event.nodes) {
    const { state, terms } = versionOf(node, subjects, path);
    const name = `${terms.agreement}@${node.version}`;
    if (toHex(state.product) !== toHex(node.product))
      throw differs(path, `${name} is for a different product`);
    checkVersion(path, node, event.settled, state, name);
    const other = stated.get(terms.product);
    if (other && other.version !== terms.version)
      throw differs(path, "the event uses two versions of the same agreement");
    stated.set(terms.product, terms);
  }
  return stated;
}

function checkVersion(
  path: string,
  { version }: EventNodeState,
  { pinned_at_s, pinned_version, time_s }: EventSettled,
  state: AgreementState,
  name: string,
): void {
  // On the exchange the whole cascade was pinned when the contract was signed, off it at most its top.
  const isPinned = path === "0" && pinned_version !== 0;
  if (isPinned && version !== pinned_version)
    throw differs(path, `${name} is not the version that the contract pins`);
  if (isPinned && pinned_at_s === 0n) return;
  if (!wasInForce(state, version, pinned_at_s || time_s)) {
    throw differs(path, `${name} was not in force at the applicable time`);
  }
}

/**
 * A version that began, or an end that was set, in the same second may have come after the event in the log: then the one
 * before it counts too.
 */
function wasInForce({ versions }: AgreementState, version: number, time: bigint): boolean {
  const period = versions[version - 1];
  const next = versions[version];
  if (!period || period.from_s > time || (period.to_s !== 0n && period.to_s < time)) return false;
  return !next || next.from_s >= time;
}
