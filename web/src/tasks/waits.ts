// The columns of definitions/waits.json that pages use.
import table from "../../../definitions/waits.json";
import type { Next, TaskSubject } from "../ledger/deal/next.ts";

const waits: Readonly<Partial<Record<string, { screen: string; batch?: boolean }>>> = table;
const waitOf = (action: string) => (Object.hasOwn(waits, action) ? waits[action] : undefined);

/** Routine work. The other actions need individual terms or an individual decision. */
export const isRoutine = (action: string) => Boolean(waitOf(action)?.batch);

/** Undefined for an action that has a task form. */
export function screenOf({ id, kind, fields }: TaskSubject<object>, { action, milestone }: Next) {
  const { screen = "task" } = waitOf(action) ?? {};
  const values = { ...fields, id, kind, milestone };
  const valueAt = (path: string) =>
    path.split("/").reduce<unknown>((part, name) => Reflect.get(Object(part), name), values);
  return screen === "task"
    ? undefined
    : `#/${screen.replace(/\{(.+?)\}/g, (_, path) => encodeURIComponent(String(valueAt(path) ?? "")))}`;
}
