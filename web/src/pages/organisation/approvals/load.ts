import type { Shape } from "circula";
import { hasApprovalPolicies } from "circula/internal";
import { ask } from "../../../api.ts";
import { anyKeyOf, keyRing } from "../../../draft/signing_keys.ts";
import { mandatesOf } from "../../../ledger/controls/mandates.ts";
import type { Policy } from "../../../ledger/controls/policy.ts";
import type { History } from "../../../ledger/history.ts";
import { ifFound, ifReadable, readSubject, rulesInForce } from "../../../ledger/queries.ts";

const policyMetEffect = 303;
const maxApprovals = 200;
const maxProvenMandates = 20;

/** Null if the subject does not exist. */
const subjectOrNull = <Fields>(key: string, signal: AbortSignal) =>
  ifFound(readSubject<Fields>(key, signal)).then((subject) => subject ?? null);

/** Null before rules 3. `policy` is undefined if the reader may not see it. */
export async function loadControls(oid: string, nowMs: number, signal: AbortSignal) {
  if (!hasApprovalPolicies(await rulesInForce(signal))) return null;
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
