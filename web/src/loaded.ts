// What a page asks for, from the question to the answer or the problem.

import { LedgerError } from "circula";
import { useCallback, useLayoutEffect, useState } from "preact/hooks";
import { ApiProblem, incompleteLoads } from "./api.ts";
import type { ProblemDetails } from "./api_types.ts";

/** Loads, by their signals, that have read a list only in part. */
const cutShort = new WeakSet<AbortSignal>();

export const noteCutShort = (signal: AbortSignal) => void cutShort.add(signal);
export const wasCutShort = (signal: AbortSignal) => cutShort.has(signal);

/** Usually a malformed response. Unless the SDK has identified it as one, the console gets the stack. */
export function unexpectedProblem(fault: unknown): ProblemDetails {
  // biome-ignore lint/suspicious/noConsole: it may also be a bug, which tests and reports must see
  if (!(fault instanceof LedgerError && fault.code === "E_FORMAT")) console.error(fault);
  const detail = fault instanceof Error ? fault.message : String(fault);
  return { code: "E_FORMAT", status: 0, title: "Invalid format", detail };
}

export interface Loaded<Value> {
  /** Stays while it is asked for again, and when that fails. */
  readonly value?: Value | undefined;
  readonly problem?: ProblemDetails | undefined;
  /** Something was too long to be read to its end, so that sums of it are not whole. */
  readonly isCutShort?: boolean;
  /** A rule fault hid part of a response. */
  readonly isIncomplete?: boolean;
  readonly again: () => void;
}

/**
 * `const title = useLoaded((signal) => ask<Title>(path, { signal }), [path])`. Loads again when a dependency changes,
 * with `everyMs` as long as somebody looks, and at the events `on`.
 */
export function useLoaded<Value>(
  load: (signal: AbortSignal) => Promise<Value>,
  dependencies: readonly unknown[],
  { everyMs, on }: { everyMs?: number; on?: string | readonly string[] } = {},
): Loaded<Value> {
  const [state, setState] = useState<Omit<Loaded<Value>, "again">>({});
  const [round, setRound] = useState(0);
  const again = useCallback(() => setRound((count) => count + 1), []);

  // Another question has another answer.
  useLayoutEffect(() => setState({}), dependencies);

  // An ordinary effect would wait for the next paint, at each step of a page that loads in several.
  useLayoutEffect(() => {
    const stop = new AbortController();
    let next: ReturnType<typeof setTimeout> | undefined;
    const turn = async (isRefresh: boolean) => {
      if (!(isRefresh && document.hidden)) {
        try {
          const value = await load(stop.signal);
          const isIncomplete = incompleteLoads.delete(stop.signal);
          if (!stop.signal.aborted) setState({ value, isCutShort: wasCutShort(stop.signal), isIncomplete });
        } catch (fault) {
          if (stop.signal.aborted) return;
          const problem = fault instanceof ApiProblem ? fault.problem : unexpectedProblem(fault);
          setState((before) => ({ ...before, problem }));
        }
      }
      if (everyMs && !stop.signal.aborted) next = setTimeout(turn, everyMs, true);
    };
    void turn(false);
    for (const event of [on ?? []].flat()) addEventListener(event, again, { signal: stop.signal });
    return () => {
      stop.abort();
      clearTimeout(next);
    };
  }, [...dependencies, round]);

  return { ...state, again };
}
