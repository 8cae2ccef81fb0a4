// Signs a reviewed stage, and submits its complete drafts.
import { type Draft, missingSigners, type Shape, toHex } from "circula";
import { sealDraft } from "circula/internal";
import { pageError } from "../../components/errors/explain.ts";
import type { SigningContext } from "../../draft/context.ts";
import { fitsInbox, signWith, submitOrAsk } from "../../draft/envelopes.ts";
import { type Outcome, send } from "../../draft/outbox.ts";
import { bodyOf } from "../../draft/requests.ts";
import type { UnlockedKey } from "../../identity/keys.ts";
import { subjectFields } from "../../ledger/queries.ts";
import { type Job, planRows } from "./plan.ts";
import type { Stage } from "./stages.ts";
import { words } from "./words.ts";

interface Sending extends Job {
  /** With this, an incomplete draft becomes signature requests. */
  readonly inbox: SigningContext | undefined;
  readonly onOutcomes: (outcomes: readonly Outcome[]) => void;
  readonly onDelay: () => void;
}

/** Returns the drafts that need further signatures. */
export async function sendStage(
  { drafts }: Stage,
  keys: readonly UnlockedKey[],
  job: Sending,
): Promise<Draft[]> {
  const signed = drafts.map((draft) => signWith(draft, keys));
  const complete = signed.filter((draft) => missingSigners(draft).length === 0);
  const total = complete.flatMap(({ records }) => records).length;
  let done = 0;
  for (const draft of complete) {
    job.progress("sending", done, total);
    await checkTitlesAreNew(draft, job.signal);
    job.onOutcomes(await send(sealDraft(draft), job.signal, job.onDelay));
    done += draft.records.length;
  }
  const unfinished: Draft[] = [];
  for (const [at, draft] of signed.entries()) {
    const unsigned = drafts[at];
    if (!unsigned || complete.includes(draft)) continue;
    if (job.inbox?.hasInbox && fitsInbox(unsigned, keys))
      job.onOutcomes(await send(submitOrAsk(unsigned, keys, job.inbox), job.signal, job.onDelay));
    else unfinished.push(draft);
  }
  return unfinished;
}

/** Rules 1 and 2 would accept a second registration from a draft that another import has overtaken. */
async function checkTitlesAreNew({ records }: Draft, signal: AbortSignal): Promise<void> {
  const titles = records.flatMap(
    (record) =>
      (bodyOf({ record }, "AssetRegister") ?? bodyOf({ record }, "Product")?.register)?.description?.title ??
      [],
  );
  const [first] = records;
  if (!first || titles.length === 0) return;
  const author = await subjectFields<Shape<"KeyState">>(`key/${toHex(first.fields.author)}`, signal);
  const rows = titles.map((title, at) => ({
    row: at + 1,
    cells: { title, owner: author?.oid ?? "" },
    problems: [],
  }));
  const plan = await planRows({ kind: first.name === "PRODUCT" ? "products" : "assets" }, rows, {
    signal,
    progress: () => undefined,
  });
  if (plan.rows.some(({ subject }) => subject)) throw pageError("E_DUPLICATE", words().overtaken);
}
