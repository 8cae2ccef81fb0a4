// The two sentences of a bundle (docs/reference/proofs.md).
import { timeTextMs } from "../values/time.ts";
import type { Bundle } from "./bundle_file.ts";
import { answerOf } from "./bundle_range.ts";
import { originOf } from "./final_note.ts";
import type { StateValue } from "./subject.ts";

const representableMs = 253_402_271_999_999n; // 9999-12-31T23:59:59.999+08:00

/** Bounds of questions may be any number. */
export function momentText(timeMs: bigint): string {
  return timeMs > representableMs ? `${timeMs} ms` : timeTextMs(timeMs);
}

const events = (count: number) => `${count} event${count === 1 ? "" : "s"}`;

export const doesNotShow =
  "It does not show that the nodes executed every record by the rules: re-execution from genesis does, and a record in the log that should be here and is not is evidence against the checkpoint's signers.";

export function shows(bundle: Bundle, value: StateValue | undefined): string {
  const { height, time_ms } = bundle.block.entry;
  const log = originOf(bundle.checkpoint);
  return `As of block ${height} of the log ${log}, ledger time ${momentText(time_ms)}, ${claim(bundle, value)}`;
}

function claim(bundle: Bundle, value: StateValue | undefined): string {
  const { subject, question } = bundle;
  if (!value) return `there is no ${subject}.`;
  const { answer } = answerOf(bundle);
  const end = (boundMs: bigint) =>
    bundle.block.entry.time_ms < boundMs ? ", up to that block; what comes later may be in it too." : ".";
  const last = (when: string) => {
    const [event] = answer;
    return event
      ? `event ${event.seq} of ${subject}, entry ${event.entry}, was its last one ${when}`
      : `nothing had happened to ${subject} ${when}`;
  };
  switch (question.ask) {
    case "value":
      return `${subject} had version ${value.count} and the value in this file.`;
    case "history":
      return `the ${events(answer.length)} in this file are the whole history of ${subject}: nothing is missing.`;
    case "history-to":
      return `the ${events(answer.length)} of ${subject} in this file, but for the one after them, are all up to block ${question.height}.`;
    case "period":
      return `the ${events(answer.length)} of ${subject} in this file, but for the neighbours, are all that were posted from ${momentText(question.fromMs)} to before ${momentText(question.toMs)}${end(question.toMs)}`;
    case "before":
      return `${last(`before ${momentText(question.beforeMs)}`)}${end(question.beforeMs)}`;
    case "height":
      return `${last(`up to block ${question.height}`)}.`;
  }
}
