import { ApiProblem } from "../api.ts";
import type { Who } from "../api_types.ts";

export const isRegulator = (who: Who | undefined) => who?.kinds.includes("regulator") ?? false;
export const isSupervisor = (who: Who | undefined) =>
  isRegulator(who) || (who?.kinds.includes("auditor") ?? false);

/** Resolves to undefined if the node refuses to show the response to this reader. */
export function ifReadable<Value>(response: Promise<Value>): Promise<Value | undefined> {
  return response.catch((fault) => {
    if (fault instanceof ApiProblem && ["E_SESSION", "E_NOT_PARTY"].includes(fault.problem.code))
      return undefined;
    throw fault;
  });
}
