// Lets a buyer fund the first milestone in the review of its contract.
//
// A hold fails unless its contract exists, and the buyer need not be the contract's last signer. The hold therefore also
// names every key that has yet to sign the contract, and the last signer submits both.
import { buildRecord, Hold, type Shape } from "circula";
import { fromView, newDraft } from "circula/internal";
import { useState } from "preact/hooks";
import { Option } from "../components/Form.tsx";
import { bytesOf } from "../draft/context.ts";
import { useOwnKeys } from "../draft/own_keys.ts";
import { check, isAccepted } from "../draft/prepare.ts";
import { contractIn } from "../draft/price_change.ts";
import { asAnswer } from "../draft/problems.ts";
import { proveNames } from "../draft/prove_names.ts";
import type { Reviewed } from "../draft/reviewed.ts";
import { type Demand, keyRing, keysFor } from "../draft/signing_keys.ts";
import { AvailableFunds } from "../funds/AvailableFunds.tsx";
import { holdExpiry } from "../ledger/deal/schedule.ts";
import { subjectFields } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { words } from "./words.ts";

/** `missing` contains the keys that have yet to sign the records of `of`. */
export function useFunding(of: Reviewed, missing: readonly string[]) {
  const unlocked = useOwnKeys().map(({ key }) => key);
  const [isWanted, setWanted] = useState(true);
  const { value, problem } = useLoaded(
    (signal) => asAnswer(loadFunding(of, missing, unlocked, signal)),
    [of.draft, missing.join(), unlocked.join()],
  );
  const say = words().funding;
  const funded = isWanted ? value?.funded : undefined;
  const notice =
    value &&
    (value.funded ? (
      <Option checked={isWanted} onChange={setWanted}>
        {say.now}
        <div class="quiet">{say.nowWhy}</div>
      </Option>
    ) : (
      <AvailableFunds buyer={of.context.oid} {...value} ifShort={say.later} />
    ));
  const isLoading = value === undefined && !problem && Boolean(contractIn(of.draft.records));
  return { reviewed: funded?.reviewed ?? of, holds: funded ? [funded.hold] : [], notice, isLoading };
}

/**
 * Null unless the reader is a buyer that has yet to sign a paid contract. The buyer adds its own hold,
 * because the seller may not read its balance. The hold names the contract's missing keys, so that it cannot
 * be submitted early.
 */
async function loadFunding(
  of: Reviewed,
  missing: readonly string[],
  unlocked: string[],
  signal: AbortSignal,
) {
  const { draft, forecast, context } = of;
  const contract = contractIn(draft.records);
  const isAwaited = missing.some((key) => draft.oids.get(key) === context.oid);
  if (!contract || !isAwaited || !forecast.every(isAccepted)) return null;
  const { id, sign, amend } = contract;
  const { milestones = [] } = amend ?? sign;
  const required = BigInt(milestones[0]?.amount_minor ?? 0);
  const order = await subjectFields<Shape<"OrderState">>(`order/${sign.order}`, signal);
  if (order?.buyer !== context.oid || !required || draft.records.some(({ name }) => name === "HOLD"))
    return null;
  const expires_s = String(
    holdExpiry(milestones, sign.acceptance_days ?? 0, Number(context.times.createdAtMs)),
  );
  const place = { contract: id, milestone: 1, amount_minor: String(required), expires_s };
  return { at: order, required, funded: await withHold(of, place, { missing, unlocked }, signal) };
}

/** Adds the buyer's keys that the dry run requires. Undefined if it does not accept the hold. */
async function withHold(
  of: Reviewed,
  place: Shape<"HoldPlace">,
  { missing, unlocked }: Record<"missing" | "unlocked", readonly string[]>,
  signal: AbortSignal,
) {
  const { oid, times } = of.context;
  const demands: Demand[] = [{ oid, usages: ["finance"], count: 1 }];
  const keys = await keyRing(times.createdAtMs, signal)(demands);
  const choose = () => keysFor(demands, keys, new Set([...unlocked, ...missing])).map(({ key }) => key);
  for (let own = choose(); own[0]; own = choose()) {
    const signers = [...new Set([...own, ...missing])].map(bytesOf);
    const bytes = buildRecord(Hold, fromView(Hold, { place }), {
      author: bytesOf(own[0]),
      signers,
      ...times,
    });
    const oids = new Map([...of.draft.oids, ...own.map((key) => [key, oid] as const)]);
    const draft = newDraft(of.draft.chainId, [bytes], oids);
    const records = [...of.draft.records, ...draft.records];
    const checked = await check({ ...of.draft, records, oids }, signal);
    const [record, outcome] = [draft.records[0], checked.forecast[records.length - 1]];
    if (record && outcome && isAccepted(outcome)) {
      const reviewed = { ...of, ...checked, ...(await proveNames(records, { forSigning: true })) };
      return { hold: { record, draft }, reviewed };
    }
    demands.push(...(outcome?.requirements.filter((one) => one.oid === oid) ?? []));
    if (choose().join() === own.join()) break;
  }
  return undefined;
}
