// Builds a draft, and repeats a dry run to add the keys that the rules and approval policies require.
// The reviewed state can depend on the signers, so it is bound last.
import { hexToBytes } from "@noble/hashes/utils.js";
import { toHex } from "../crypto/bytes.ts";
import { type Draft, newDraft, signersOf } from "../records/draft.ts";
import { buildRecord, type RecordHead } from "../records/record.ts";
import { isOrganisationCode } from "../values/organisation_code.ts";
import { type Code, LedgerError } from "../values/problem.ts";
import type { Init, MessageType } from "../wire/message.ts";
import type { Answer, Requirement, Shape } from "./answers.ts";
import { hazardsOf } from "./hazards.ts";
import { ask, type LedgerNode } from "./node.ts";
import { dryRun, recordTime } from "./submission.ts";

const maxRounds = 8;

/**
 * Throws the error with which the ledger would refuse the record, or E_HAZARD for a hazard that `head.acceptHazards` does
 * not name. Keys in `head.signers` count first.
 */
export async function draftRecord<T extends object>(
  node: LedgerNode,
  type: MessageType<T>,
  body: Init<T>,
  head: RecordHead & { chainId: Uint8Array; acceptHazards?: readonly string[] },
): Promise<Draft> {
  const createdAtMs = head.createdAtMs ?? (await recordTime(node));
  const named = [head.author, ...(head.signers ?? [])].map(toHex);
  const needed: Requirement[] = [];
  let signers = named.map(hexToBytes);
  const build = (reviewed?: string) => {
    const expects = [...(head.expects ?? []), ...(reviewed ? [{ subject: reviewed, version: 0n }] : [])];
    return newDraft(head.chainId, [buildRecord(type, body, { ...head, createdAtMs, signers, expects })]);
  };
  for (let round = 1; ; round += 1) {
    const draft = build();
    const [run] = (await dryRun(node, draft)).records;
    if (!run) throw new LedgerError("E_FORMAT", "the dry run returned no result");
    const unmet = run.requirements.filter(({ met }) => !met);
    if (run.code === "E_OK" && unmet.length === 0) {
      const hazard = (await hazardsOf(run, head.chainId)).find(
        ({ name }) => !head.acceptHazards?.includes(name),
      );
      if (hazard) throw new LedgerError("E_HAZARD", hazard.detail, hazard.name, hazard.message);
      return build(run.missing_expectation);
    }
    // The narrowest requirements come first, because their keys may also meet the wider ones.
    needed.push(...unmet);
    needed.sort((a, b) => a.usages.length - b.usages.length);
    const chosen = await withRequiredKeys(node, named, needed, createdAtMs / 1000n);
    if (chosen.every((key) => signersOf(draft).includes(key)) || round === maxRounds)
      throw run.code === "E_OK"
        ? new LedgerError("E_POLICY", `too few keys were found for ${unmet[0]?.oid}; add them to signers`)
        : new LedgerError(run.code as Code, run.detail ?? "", run.field, run.message);
    signers = chosen.map(hexToBytes);
  }
}

async function withRequiredKeys(
  node: LedgerNode,
  present: readonly string[],
  needed: readonly Requirement[],
  nowS: bigint,
): Promise<string[]> {
  const chosen = [...present];
  // A requirement can name a role, such as "a national regulator".
  for (const { oid, usages, count } of needed.filter((one) => isOrganisationCode(one.oid))) {
    const keys = await validKeys(node, oid, usages, nowS);
    const unused = keys.filter((key) => !chosen.includes(key));
    chosen.push(...unused.slice(0, Math.max(0, count - (keys.length - unused.length))));
  }
  return chosen;
}

/** Searches the organisation's 1,000 newest keys. The result is in the order of `usages`. */
async function validKeys(node: LedgerNode, oid: string, usages: readonly string[], nowS: bigint) {
  const { subjects } = await ask<Answer<"listRelated">>(
    node,
    `/v1/related?to=org/${oid}&kind=key&limit=1000`,
  );
  const valid = subjects
    .map(({ id, fields }) => ({ id, ...(fields as Shape<"KeyState">) }))
    .filter((key) => key.oid === oid && !Number(key.revoked_at_s) && Number(key.not_before_s) <= nowS)
    .filter(({ not_after_s }) => nowS < (Number(not_after_s) || Number.POSITIVE_INFINITY));
  return usages.flatMap((usage) => valid.filter((key) => key.usage === usage).map(({ id }) => id));
}
