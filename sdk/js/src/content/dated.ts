// The point in time that a verified bundle proves, and a right's holders at that point. A bundle always contains the
// state at its own block, which is not the answer to a question about an earlier date.
import {
  type CertificateState,
  type Holder,
  type PledgedShare,
  PledgedState,
  RightState,
} from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { LedgerError } from "../values/problem.ts";
import { chainOfTitle, type TitleChange } from "./title.ts";

/** At most one bound is set. With neither, the bundle is as of its own block. */
export interface Cutoff {
  /** Exclusive. */
  readonly beforeMs?: bigint;
  /** Inclusive. */
  readonly height?: bigint;
  /** The requested bound is after the bundle's block, so it is not proven. */
  readonly unreached?: true;
}

export function cutoffOf({ question, block }: BundleFacts): Cutoff {
  // `isSettled` is not enough: the bounds of an absence proof are never checked.
  if ("height" in question)
    return question.height > block.height ? { unreached: true } : { height: question.height };
  if (question.ask !== "period" && question.ask !== "before") return {};
  const beforeMs = question.ask === "period" ? question.toMs : question.beforeMs;
  return beforeMs > block.time_ms ? { unreached: true } : { beforeMs };
}

/** Whether a certificate, proven at `provenMs`, had expired or been revoked by the cutoff. A height proves no time. */
export function hasEndedBy(
  certificate: CertificateState,
  provenMs: bigint,
  { beforeMs, height }: Cutoff,
): boolean {
  if (height !== undefined) return false;
  const atS = (beforeMs !== undefined && beforeMs <= provenMs ? beforeMs - 1n : provenMs) / 1000n;
  return certificate.valid_to_s <= atS || (certificate.revoked && certificate.revoked_at_s <= atS);
}

export interface ProvenHolders {
  /** Undefined if the bundle does not prove them. */
  readonly holders: readonly Holder[] | undefined;
  /** Empty unless the bundle's events start with the first. */
  readonly changes: readonly TitleChange[];
}

/** The holders of right/… at the bundle's cutoff. */
export function provenHolders({ value, before, events, after }: BundleFacts): ProvenHolders {
  if (!before && (events[0] ?? after)?.seq === 0n) {
    const changes = chainOfTitle(events);
    return { holders: changes.at(-1)?.after ?? [], changes };
  }
  // The state counts only if nothing changed between the cutoff and the bundle's block.
  return { holders: after ? undefined : value && contentAs(RightState, value.content)?.holders, changes: [] };
}

/** The open pledges of pledged/… at the bundle's cutoff. A subject that is absent has never existed. */
export function provenPledges({ value, before, events, after }: BundleFacts): readonly PledgedShare[] {
  const last = after ? (events.at(-1) ?? before) : value;
  if (!last) return [];
  const listed = contentAs(PledgedState, last.content);
  if (!listed) throw new LedgerError("E_PROOF", "malformed list of pledges");
  return listed.pledges;
}
