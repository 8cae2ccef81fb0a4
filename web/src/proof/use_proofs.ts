// Many proofs at once: whether all that a page shows matches, and one file that has them all.
import { useLayoutEffect, useState } from "preact/hooks";
import { againMs, type Checkable, identityOf, lookAt, type ProofState } from "./use_proof.ts";

export type { Checkable };

/** The node and the worker are for the rest of the page, too. */
const atOnce = 4;

/** What each has come to, as far as they are checked. */
export function useProofs(items: readonly Checkable[]): readonly ProofState[] {
  const [states, setStates] = useState<readonly ProofState[]>([]);
  useLayoutEffect(() => {
    const stop = new AbortController();
    const found: ProofState[] = [];
    setStates([]);
    const waiting = [...items.entries()];
    const work = async () => {
      for (let next = waiting.shift(); next && !stop.signal.aborted; next = waiting.shift()) {
        const [at, { href, agrees }] = next;
        const state = await lookAt(href, agrees, stop.signal);
        if (stop.signal.aborted) return;
        found[at] = state;
        setStates([...found]);
        if (state.state !== "waiting") continue;
        waiting.push(next);
        await new Promise((resume) => setTimeout(resume, againMs));
      }
    };
    for (let worker = 0; worker < atOnce; ++worker) void work();
    return () => stop.abort();
  }, [items.map(identityOf).join()]);
  return states.filter(Boolean);
}
