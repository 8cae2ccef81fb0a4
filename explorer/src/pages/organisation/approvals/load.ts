import type { Shape } from "circula";
import { ask, hasCode } from "../../../api.ts";
import type { Status, Subject } from "../../../api_types.ts";
import { anyKeyOf, keyRing } from "../../../draft/signing_keys.ts";
import { ifReadable } from "../../../ledger/access.ts";
import { mandatesOf } from "../../../ledger/controls/mandates.ts";
import type { Policy } from "../../../ledger/controls/policy.ts";
import type { History } from "../../../ledger/history.ts";

const policyMetEffect = 303;
const maxApprovals = 200;
const maxProvenMandates = 20;

/** Null if the subject does not exist. */
const subjectOrNull = <Fields>(key: string, signal: AbortSignal) =>
  ask<Subject<Fields>>(`/v1/subjects/${key}`, { signal }).catch((fault) => {
    if (hasCode(fault, "E_NOT_FOUND")) return null;
    throw fault;
  });

/** Null before rules 3. `policy` is undefined if the reader may not see it. */
export async function loadControls(oid: string, nowMs: number, signal: AbortSignal) {
  const { rules } = await ask<Status>("/v1/status", { signal });
  if (rules.in_force < 3) return null;
  const [appointment, policy, mandates, keys] = await Promise.all([
    subjectOrNull<Shape<"AttestationState">>(`attestation/${oid}/cdo`, signal),
    ifReadable(subjectOrNull<Policy>(`policy/${oid}`, signal)),
    mandatesOf(oid, signal),
    keyRing(BigInt(nowMs), signal)([anyKeyOf(oid)]),
  ]);
  const path = `/v1/history/policy/${oid}?order=desc&limit=${maxApprovals}`;
  const history = policy && (await ask<History<Shape<"PolicyMet">>>(path, { signal }));
  return {
    appointment,
    policy,
    mandates,
    keys,
    approvals: history?.rows.filter(({ type }) => type === policyMetEffect) ?? [],
    toProve: [appointment, policy, ...mandates.slice(0, maxProvenMandates)].flatMap((one) => one ?? []),
  };
}

export type Controls = NonNullable<Awaited<ReturnType<typeof loadControls>>>;
