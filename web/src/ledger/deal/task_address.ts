import { to } from "../../address.ts";
import type { Next } from "./next.ts";

/** The page of a task, such as "#/tasks/ct-…/accept/1" for a contract's first milestone. */
export function taskAddress(id: string, action: string, part?: number | string): string {
  if (id.startsWith("ap-")) return to("inbox", id);
  return to("tasks", id, action, ...(part ? [String(part)] : []));
}

/** One subject can have several tasks with the same action. */
export const addressOfTask = (id: string, { action, milestone, occasion, scope }: Next) =>
  taskAddress(id, action, milestone ?? occasion ?? Object.values(scope ?? {}).join("."));
