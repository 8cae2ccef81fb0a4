// Converts errors in preparing or submitting a draft for display.

import { LedgerError, NodeProblem, outcomes } from "circula";
import { ApiProblem } from "../api.ts";
import type { ProblemDetails } from "../api_types.ts";

/** A refusal with its cause and the way out, as pages show them. */
export function problemOf(fault: LedgerError): ProblemDetails {
  if (fault.code === "E_CONNECT") return { code: "NO_ANSWER", title: fault.code, status: 0, retryable: true };
  const status = fault instanceof NodeProblem ? fault.status : 0;
  return { ...refusal(fault.code, fault.message), status };
}

export function refusal(code: string, detail = ""): ProblemDetails {
  const known = Object.hasOwn(outcomes, code) ? outcomes[code as keyof typeof outcomes] : undefined;
  const { en: title = code, remedy = "", retryable = false } = known ?? {};
  return { code, title, detail, remedy, retryable, status: 0 };
}

/** What the SDK throws, as `useLoaded` takes it. */
export function asAnswer<Value>(asked: Promise<Value>): Promise<Value> {
  return asked.catch((fault) => {
    throw fault instanceof LedgerError ? new ApiProblem(problemOf(fault)) : fault;
  });
}
