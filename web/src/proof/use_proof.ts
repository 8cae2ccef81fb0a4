import { useLayoutEffect, useState } from "preact/hooks";
import { ApiProblem } from "../api.ts";
import { fetchProof } from "./check.ts";
import type { Checked, Proven } from "./checked.ts";

export type NotCheckedReason = "changed" | "otherSigners" | "noProof" | "withheld" | "unreadable";

export type ProofState =
  | { readonly state: "checking" | "waiting" }
  | { readonly state: "matches" | "differs"; readonly file: string; readonly checked: Checked }
  | { readonly state: "not-checked"; readonly why: NotCheckedReason };

/** Of a page that shows the figures of the proof itself: a good one is a match, unless it is about something else. */
export function stateOf(file: string, checked: Checked, isAnswer: boolean): ProofState {
  if (checked.contradicts || (checked.verified && !isAnswer)) return { state: "differs", file, checked };
  if (checked.verified) return { state: "matches", file, checked };
  return { state: "not-checked", why: checked.reason === "policy" ? "otherSigners" : "unreadable" };
}

/** "older": what the page shows is newer than what is proven, and a newer proof is to come. */
export type Agreement = "same" | "other" | "older" | "newer";

export const againMs = 3000;

export interface Checkable {
  /** "/v1/proofs/…" */
  readonly href: string;
  /** Compares what is proven with what the page shows. */
  readonly agrees: (proven: Proven) => Agreement;
  /** The values that `agrees` compares. The check starts again when they change. */
  readonly shown?: unknown;
}

export const identityOf = ({ href, shown }: Checkable) =>
  JSON.stringify([href, shown], (_, value) => (typeof value === "bigint" ? String(value) : value));

/** Fetches a proof and checks it. */
export function useProof(item: Checkable, round: number): ProofState {
  const { href, agrees } = item;
  const [state, setState] = useState<ProofState>({ state: "checking" });
  useLayoutEffect(() => {
    setState({ state: "checking" });
    const stop = new AbortController();
    let next: ReturnType<typeof setTimeout> | undefined;
    const turn = async () => {
      const found = await lookAt(href, agrees, stop.signal);
      if (stop.signal.aborted) return;
      setState(found);
      if (found.state === "waiting") next = setTimeout(turn, againMs);
    };
    void turn();
    return () => {
      stop.abort();
      clearTimeout(next);
    };
  }, [identityOf(item), round]);
  return state;
}

/** Fetches a proof and checks it once. */
export async function lookAt(
  href: string,
  agrees: (proven: Proven) => Agreement,
  signal: AbortSignal,
): Promise<ProofState> {
  try {
    const { file, checked } = await fetchProof(href, signal);
    return judged(file, checked, agrees);
  } catch (fault) {
    if (!(fault instanceof ApiProblem)) return { state: "not-checked", why: "unreadable" };
    return fault.problem.code === "E_FINALITY_STALLED"
      ? { state: "waiting" }
      : { state: "not-checked", why: fault.problem.code === "E_WITHHELD" ? "withheld" : "noProof" };
  }
}

function judged(file: string, checked: Checked, agrees: (proven: Proven) => Agreement): ProofState {
  const { proven, contradicts, reason } = checked;
  if (contradicts) return { state: "differs", file, checked };
  if (!proven) return { state: "not-checked", why: reason === "policy" ? "otherSigners" : "unreadable" };
  switch (agrees(proven)) {
    case "same":
      return { state: "matches", file, checked };
    case "older":
      return { state: "waiting" };
    case "newer":
      return { state: "not-checked", why: "changed" };
    default:
      return { state: "differs", file, checked };
  }
}
