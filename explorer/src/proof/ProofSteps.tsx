import type { VerifyStep } from "circula";
import { Facts } from "../components/Facts.tsx";
import { wordFor } from "../ledger/words.ts";
import { words } from "./words.ts";

/** How a proof was checked: each step in a sentence, and behind it what the verifier noted, for who compares. */
export function ProofSteps({ steps }: { steps: readonly VerifyStep[] }) {
  const say = words();
  return (
    <div class="proof-steps">
      <Facts
        rows={steps.map(({ name, ok, text }) => [
          `${ok ? "✓" : "✗"} ${wordFor(say.steps, name)}`,
          <>
            {ok && Object.hasOwn(say.done, name) && <>{say.done[name as keyof typeof say.done]} </>}
            <small class="quiet" lang="en">
              {text}
            </small>
          </>,
        ])}
      />
    </div>
  );
}
