import type { VerifyStep } from "circula";
import { useState } from "preact/hooks";
import { Facts } from "../components/Facts.tsx";
import { Option } from "../components/Form.tsx";
import { language } from "../language.ts";
import { wordFor } from "../ledger/words.ts";
import { words } from "./words.ts";

/** The checks that were run on a proof. */
export function ProofSteps({ steps }: { steps: readonly VerifyStep[] }) {
  const [isTechnical, setTechnical] = useState(false);
  const say = words();
  const isEnglish = language() === "en";
  return (
    <div class="proof-steps">
      <Facts
        rows={steps
          .filter(({ text }) => text !== "not asked for")
          .map(({ name, ok, text }) => [
            `${ok ? "✓" : "✗"} ${wordFor(say.steps, name)}`,
            <>
              {ok && Object.hasOwn(say.done, name) && <>{say.done[name as keyof typeof say.done]} </>}
              {!ok && !isEnglish && <>{say.stepFailed} </>}
              {(isTechnical || (isEnglish && !(ok && Object.hasOwn(say.done, name)))) && (
                <small class="quiet" lang="en">
                  {text}
                </small>
              )}
            </>,
          ])}
      />
      <Option checked={isTechnical} onChange={setTechnical}>
        {say.technical}
      </Option>
    </div>
  );
}
