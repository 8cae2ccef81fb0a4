// The inputs of a title's story. They are plain data in the API's JSON form, so that a worker can verify the proofs.
import { toHex } from "../crypto/bytes.ts";
import { recordTypes } from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import type { EntryProofsFacts } from "../proof/entry_proofs.ts";
import { type Content, contentOf } from "../proof/subject.ts";
import { parseObjectId } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { toView } from "../wire/view.ts";

/** The fields that the story reads from effects and record bodies. A field with its default value is absent. */
export interface Fields
  extends Partial<
    Record<Text, string> &
      Record<Nested, Fields> &
      Record<Ids, readonly string[]> &
      Record<Lists, readonly Fields[]>
  > {
  readonly version?: number;
  readonly ppm?: number;
  readonly royalty_ppm?: number;
  readonly salted?: boolean;
  readonly with_products?: boolean;
}
type Text =
  | "answer_by_s"
  | "applicant"
  | "asset"
  | "beside_because"
  | "by"
  | "certificate"
  | "contract"
  | "currency"
  | "data"
  | "decide_by_s"
  | "decided_by"
  | "digest"
  | "ended_because"
  | "ended_by"
  | "exclusivity"
  | "from"
  | "grant"
  | "ground"
  | "grouped"
  | "holder"
  | "industry"
  | "lender"
  | "licensee"
  | "licensor"
  | "lifted_because"
  | "lifted_by"
  | "maker"
  | "name"
  | "national_no"
  | "note"
  | "notice_ends_s"
  | "objector"
  | "oid"
  | "pledge"
  | "price_minor"
  | "reason"
  | "reg_order"
  | "region"
  | "registrar"
  | "regulator"
  | "restrictions"
  | "right"
  | "secured_minor"
  | "status"
  | "summary"
  | "title"
  | "title_request"
  | "to_s"
  | "valid_to_s";
type Nested =
  | "answer"
  | "content"
  | "description"
  | "document"
  | "enforce"
  | "evidence"
  | "freeze"
  | "open"
  | "profile"
  | "release"
  | "seize"
  | "terms"
  | "transfer";
type Ids =
  | "acts"
  | "ancestors"
  | "applicants"
  | "assets"
  | "objections"
  | "purposes"
  | "reg_orders"
  | "remarks"
  | "title_requests";
type Lists = "answers" | "holders" | "lent" | "pledges" | "sources" | "to";

export interface SubjectEvent {
  readonly seq: string;
  /** Of its entry in the log. */
  readonly index: string;
  readonly type: number;
  readonly fields?: object | undefined;
}

export interface SubjectHistory {
  readonly exists: boolean;
  /** From the first event to the cutoff. */
  readonly events: readonly SubjectEvent[];
  /** The subject's value at the time of the proof. */
  readonly value?: object | undefined;
  /** The block that the proof is for. */
  readonly block: { readonly logSize: number; readonly timeMs: number; readonly rules: number };
}

export interface StoryEntry {
  readonly index: number;
  readonly timeMs: number;
  readonly recordId?: string | undefined;
  /** `keys` begins with the author's. */
  readonly record?:
    | { readonly keys: readonly string[]; readonly onBehalf: string; readonly body: Fields }
    | undefined;
  readonly effects: readonly { readonly subject: string; readonly fields: Fields }[];
}

/** A request for the history of a subject, or for log entries. */
export type StoryRequest = string | readonly number[];
export type StorySteps<Result> = Generator<StoryRequest, Result, SubjectHistory | readonly StoryEntry[]>;

export interface Happened {
  readonly seq: number;
  readonly entry: number;
  readonly type: number;
  readonly fields: Fields;
}

export interface Events {
  readonly exists: boolean;
  readonly all: readonly Happened[];
  readonly first: Fields;
  readonly last: Fields;
  readonly value: Fields;
}

/** Reads each subject once. The first history fixes the block, at which later ones are cut. */
export class StorySource {
  #block: SubjectHistory["block"] | undefined;
  readonly #histories = new Map<string, Events>();

  get block(): SubjectHistory["block"] {
    if (!this.#block) throw new Error("a history is read first");
    return this.#block;
  }

  *history(subject: string): StorySteps<Events> {
    const known = this.#histories.get(subject);
    if (known) return known;
    const { exists, events, value = {}, block } = (yield subject) as SubjectHistory;
    this.#block ??= block;
    if (block.logSize < this.block.logSize)
      throw new LedgerError("E_PROOF", `the proof of ${subject} is older than the first proof`);
    const all = events
      .map(
        ({ seq, index, type, fields = {} }): Happened => ({
          seq: Number(seq),
          entry: Number(index),
          type,
          fields,
        }),
      )
      .filter(({ entry }) => entry < this.block.logSize);
    const found = { exists, all, first: all[0]?.fields ?? {}, last: all.at(-1)?.fields ?? {}, value };
    this.#histories.set(subject, found);
    return found;
  }

  /** The result throws E_PROOF for an entry that is not proven. */
  *entries(indexes: Iterable<number>): StorySteps<(index: number) => StoryEntry> {
    const found = (yield [...new Set(indexes)].sort((a, b) => a - b)) as readonly StoryEntry[];
    const byIndex = new Map(found.map((entry) => [entry.index, entry]));
    return (index) => {
      const entry = byIndex.get(index);
      if (!entry) throw new LedgerError("E_PROOF", `entry ${index} is not proven`);
      return entry;
    };
  }
}

/** "asset/<hex>" for "asset" and "as-…". Other ids are used unchanged. */
export const keyOf = (kind: string, id: string) =>
  `${kind}/${/^[a-z]{2}-\w{26}$/.test(id) ? toHex(parseObjectId(id).id) : id}`;
export const titleKey = (id: string) => keyOf(id.startsWith("pd-") ? "product" : "asset", id);

/** The values that a list has ever had, each with the entry that first contains it, in that order. */
export function everListed(
  { all }: Events,
  list: (fields: Fields) => readonly string[] | undefined,
): Map<string, number> {
  const found = new Map<string, number>();
  for (const { entry, fields } of all)
    for (const id of list(fields) ?? []) if (!found.has(id)) found.set(id, entry);
  return found;
}

const viewOf = ({ type, fields }: Content): Fields => (type && fields ? toView(type, fields) : {});

export function subjectHistory({ value, events, block }: BundleFacts): SubjectHistory {
  return {
    exists: value !== undefined,
    value: value && viewOf(value.content),
    events: events.map(({ seq, entry, type, content }) => ({
      seq: String(seq),
      index: String(entry),
      type,
      fields: viewOf(content),
    })),
    block: {
      logSize: Number(block.first) + block.entries + 1,
      timeMs: Number(block.time_ms),
      rules: block.rules,
    },
  };
}

export function storyEntries({ entries }: EntryProofsFacts): StoryEntry[] {
  return entries.map(({ index, timeMs, recordId, record, effects }) => {
    const row = recordTypes.find(({ type, version }) => type === record?.type && version === record.version);
    return {
      index: Number(index),
      timeMs: Number(timeMs),
      recordId: recordId && toHex(recordId),
      record: record && {
        keys: [record.author, ...record.signers].map(toHex),
        onBehalf: record.on_behalf,
        body: viewOf(contentOf(row?.body, record.body)),
      },
      effects: effects.flatMap(({ subject, effect }) =>
        subject && effect ? { subject, fields: viewOf(effect.content) } : [],
      ),
    };
  });
}
