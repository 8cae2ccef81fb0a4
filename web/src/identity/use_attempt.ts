import { useState } from "preact/hooks";
import { ApiProblem } from "../api.ts";
import { InputError } from "./input.ts";

/** Runs a form's action, and keeps its error for display. */
export function useAttempt() {
  const [fault, setFault] = useState<InputError | ApiProblem>();
  const [isBusy, setBusy] = useState(false);
  return {
    isBusy,
    problem: fault instanceof ApiProblem ? fault.problem : undefined,
    errorAt: (field: InputError["field"]) =>
      fault instanceof InputError && fault.field === field ? fault.message : undefined,
    async attempt(action: () => Promise<void>): Promise<void> {
      setFault(undefined);
      setBusy(true);
      try {
        await action();
      } catch (thrown) {
        if (!(thrown instanceof InputError || thrown instanceof ApiProblem)) throw thrown;
        setFault(thrown);
      } finally {
        setBusy(false);
      }
    },
  };
}
