import { LedgerError, NodeProblem, outcomes } from "circula";
import { ApiProblem, problemOf } from "../api.ts";

/** Converts the SDK's errors for `useLoaded`. */
export function asAnswer<Value>(asked: Promise<Value>): Promise<Value> {
  return asked.catch((fault) => {
    if (!(fault instanceof LedgerError)) throw fault;
    const { code, message } = fault;
    if (fault instanceof NodeProblem || code === "E_CONNECT") throw new ApiProblem(problemOf(fault));
    throw new ApiProblem({ code, title: outcomes[code].en, detail: message, status: 0 });
  });
}
