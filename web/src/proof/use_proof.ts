import { useEffect, useState } from "preact/hooks";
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

/** Fetches a proof and checks it; `agrees` compares what it proves with what the page shows. */
export function useProof(href: string, agrees: (proven: Proven) => Agreement, round: number): ProofState {
  const [state, setState] = useState<ProofState>({ state: "checking" });
  // `agrees` belongs to what the page has under `href`, and is another function each time it is drawn.
  useEffect(() => {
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
  }, [href, round]);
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
    return judged(file, checked, subjectOf(href), agrees);
  } catch (fault) {
    if (!(fault instanceof ApiProblem)) return { state: "not-checked", why: "unreadable" };
    return fault.problem.code === "E_FINALITY_STALLED"
      ? { state: "waiting" }
      : { state: "not-checked", why: fault.problem.code === "E_WITHHELD" ? "withheld" : "noProof" };
  }
}

function judged(
  file: string,
  checked: Checked,
  subject: string,
  agrees: (proven: Proven) => Agreement,
): ProofState {
  const { proven, contradicts, reason } = checked;
  if (contradicts) return { state: "differs", file, checked };
  if (!proven) return { state: "not-checked", why: reason === "policy" ? "otherSigners" : "unreadable" };
  // A good proof of something else is no answer.
  switch (proven.subject === subject ? agrees(proven) : "other") {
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

function subjectOf(href: string): string {
  const [path = ""] = href.split("?");
  return decodeURIComponent(path.replace("/v1/proofs/", ""));
}
