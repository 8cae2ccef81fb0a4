import { LedgerError, NodeProblem } from "circula";
import { outcomes } from "circula/internal";
import { ApiProblem, problemOf } from "../api.ts";
import { reportOf } from "../components/errors/explain.ts";
import { remedyFor } from "../components/errors/outcome.ts";

/** Converts the SDK's errors for `useLoaded`. */
export function asAnswer<Value>(asked: Promise<Value>): Promise<Value> {
  return asked.catch((fault) => {
    if (!(fault instanceof LedgerError)) throw fault;
    const { code, userMessage } = fault;
    if (fault instanceof NodeProblem || code === "E_CONNECT") throw new ApiProblem(problemOf(fault));
    // The text of a pageError() includes its fix.
    const remedy = userMessage ? "" : remedyFor(code);
    throw new ApiProblem({
      ...reportOf(fault),
      detail: fault.message,
      title: outcomes[code].en,
      remedy,
      status: 0,
    });
  });
}
