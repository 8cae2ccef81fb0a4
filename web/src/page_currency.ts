// Whether the open page may be shown. It is replaced by an explanation once the node fails to prove that it is current,
// until the reader retries, chooses the old state or accepts a restart.

import type { NotCurrent } from "circula";
import { changeNotifier } from "./changes.ts";

export interface Failure extends Pick<NotCurrent, "reason" | "provenMs"> {
  /** The page lacks a proof, so it must be loaded again to show the old state. */
  readonly lacksProof: boolean;
}

const { notify, useChanges } = changeNotifier();
let failure: Failure | undefined;
let showsOldState = false;
let onStaleOpening: (() => void) | undefined;

/** Lasts until the reader ends it, or reloads the tab. */
export const allowsStale = () => showsOldState;

export function useCurrency(): { failure: Failure | undefined; showsOldState: boolean } {
  useChanges();
  return { failure, showsOldState };
}

export function reportFailure(
  { reason, provenMs }: NotCurrent,
  { lacksProof }: { lacksProof: boolean },
): void {
  failure = { reason, provenMs, lacksProof: lacksProof || Boolean(failure?.lacksProof) };
  notify();
}

export function dismissFailure({ allowStale = showsOldState } = {}): void {
  failure = undefined;
  showsOldState = allowStale;
  notify();
}

/** Only a page's first response counts, so that a later outage does not hide a form that is being filled in. */
export function watchOpening(onStale: () => void): void {
  onStaleOpening = onStale;
}

export function noteResponse({ headers }: Response): void {
  if (headers.has("Ledger-Stale") && !showsOldState) onStaleOpening?.();
  onStaleOpening = undefined;
}
