// What the SDK finds in a proof file, as plain data: it has to leave a worker, which functions cannot.

import {
  type BundleFacts,
  type Content,
  type IncomeStatement,
  type JsonObject,
  readGenesis,
  readVoters,
  renewPolicy,
  statementOf,
  type Verification,
  verify,
} from "circula";
import {
  fromBase64Url,
  type ProofPosition,
  positionOf,
  type StoryEntry,
  storyEntries,
  toView,
  verifyEntries,
} from "circula/internal";
import { type Line, linesOf } from "../ledger/income/lines.ts";
import { accountIn, type ProvenAccount } from "./account.ts";
import { type ProvenSale, saleIn } from "./sale.ts";

/** An event in the history of a subject, with fields as the API has them. */
export interface ProvenEvent {
  readonly seq: string;
  readonly index: string;
  readonly type: number;
  readonly fields?: JsonObject | undefined;
}

/** What an organisation earned in the period that was asked for. */
export interface ProvenIncome {
  readonly currency: string;
  /** Of posting, the second moment not in it; absent for all time. */
  readonly period?: { readonly fromMs: bigint; readonly toMs: bigint } | undefined;
  readonly openingMinor: bigint;
  readonly closingMinor: bigint;
  readonly amountMinor: bigint;
  readonly lines: readonly Line[];
}

/** What a good proof says about its subject. */
export interface Proven {
  readonly subject: string;
  /** "0" when there is no such subject. */
  readonly version: string;
  readonly fields?: JsonObject | undefined;
  readonly events: readonly ProvenEvent[];
  /** As of which that is so. */
  readonly timeMs: string;
  readonly income?: ProvenIncome | undefined;
  readonly account?: ProvenAccount | undefined;
}

export type Checked = Pick<
  Verification,
  "kind" | "verified" | "contradicts" | "reason" | "advice" | "steps" | "shows" | "doesNotShow"
> & {
  readonly position?: ProofPosition | undefined;
  readonly proven?: Proven | undefined;
  readonly entries?: readonly StoryEntry[] | undefined;
  /** Of the receipt of a sale. */
  readonly sale?: ProvenSale | undefined;
};

/** `agreements` are proofs of the agreements that share the income of a sale. */
export function checkFile(file: string, policy: string, ...agreements: readonly string[]): Checked {
  const { facts, ...found } = verify(file, policy);
  return {
    ...found,
    position: positionOf(facts),
    proven: facts && "subject" in facts ? provenBy(facts) : undefined,
    sale: facts && "effects" in facts ? saleIn(facts.effects, subjectsIn(agreements, policy)) : undefined,
  };
}

export function checkEntry(file: string, policy: string, entry: string): Checked {
  const { facts, ...found } = verify(file, policy, { entry: fromBase64Url(entry) ?? new Uint8Array() });
  // The node supplied both the entry and its proof, so a mismatch is a contradiction.
  return {
    ...found,
    position: positionOf(facts),
    contradicts: found.contradicts || found.steps.some(({ name, ok }) => name === "entry" && !ok),
  };
}

export function checkEntryProofs(file: string, policy: string): Checked {
  const { facts, ...found } = verifyEntries(file, policy);
  return { ...found, kind: "receipt", entries: facts && storyEntries(facts), position: positionOf(facts) };
}

function subjectsIn(files: readonly string[], policy: string): Map<string, BundleFacts> {
  const found = files.map((file) => verify(file, policy));
  return new Map(
    found.flatMap(({ kind, facts }) => (kind === "bundle" && facts ? [[facts.subject, facts]] : [])),
  );
}

export function renewedPolicy(genesis: string, voters: string, before: string): string {
  const founding = readGenesis(genesis);
  return renewPolicy(founding, readVoters(founding, voters), before).text;
}

function provenBy(facts: BundleFacts): Proven {
  const { subject, value, events, block } = facts;
  return {
    subject,
    version: String(value?.count ?? 0),
    fields: value && viewOf(value.content, true),
    events: events.map(({ seq, entry, type, content }) => ({
      seq: String(seq),
      index: String(entry),
      type,
      fields: viewOf(content, false),
    })),
    timeMs: String(block.time_ms),
    ...(value && statementIn(facts)),
  };
}

function statementIn(facts: BundleFacts): Pick<Proven, "income" | "account"> | undefined {
  const statement = statementOf(facts);
  if (statement?.of === "account") return { account: accountIn(statement) };
  return statement && { income: incomeIn(statement) };
}

function incomeIn(statement: IncomeStatement): ProvenIncome {
  const { currency, period, openingMinor, closingMinor } = statement;
  return {
    currency,
    period,
    openingMinor,
    closingMinor,
    amountMinor: closingMinor - openingMinor,
    lines: linesOf(statement),
  };
}

function viewOf({ type, fields }: Content, withDefaults: boolean): JsonObject | undefined {
  return type && fields && toView(type, fields, { withDefaults });
}
