import { to } from "../../address.ts";

/** The page of a task, such as "#/tasks/ct-…/accept/1" for a contract's first milestone. */
export function taskAddress(id: string, action: string, milestone?: number): string {
  if (id.startsWith("ap-")) return to("inbox", id);
  return to("tasks", id, action, ...(milestone ? [String(milestone)] : []));
}
