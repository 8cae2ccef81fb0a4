import { to } from "../../address.ts";

/** Where somebody does it: "#/tasks/ct-…/accept/1" for the first part of a contract. */
export function taskAddress(id: string, act: string, milestone?: number): string {
  return to("tasks", id, act, ...(milestone ? [String(milestone)] : []));
}
