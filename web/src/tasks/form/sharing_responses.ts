// The responses to the tasks and duties of government sharing.
import { type Item, stateOf } from "./items.ts";
import type { Responder, TaskResponse } from "./response.ts";

type Operation = "grant" | "refuse" | "ask" | "extend" | "complete" | "provided" | "corrected" | "end";

/** The inputs are relative to the operation. */
function onRequest({ id }: Item, operation: Operation, each: string[], more: string[] = []): TaskResponse {
  const path = (name: string) => `${operation}.${name}`;
  return {
    ...(operation !== "corrected" && { name: `${operation}Share` }),
    kind: `share ${operation}`,
    fixed: { [path("share")]: id },
    each: each.map(path),
    more: more.map(path),
  };
}

const answer: Responder = (item) => {
  const { attribute, asked_at_s, extended_working_days } = stateOf(item, "share") ?? {};
  const isInTime = !item.next.overdue;
  return [
    onRequest(item, "grant", [], ["terms.purposes", "terms.modes", "terms.to_s", "terms.retention_days"]),
    ...(attribute === "conditional" ? [onRequest(item, "refuse", ["reason"])] : []),
    ...(isInTime && !Number(asked_at_s) ? [onRequest(item, "ask", ["reason"])] : []),
    ...(isInTime && !extended_working_days ? [onRequest(item, "extend", ["working_days", "reason"])] : []),
  ];
};

/** Names the revision that the task displays, so that a later one is refused. */
const review: Responder = (item) => {
  const fixed = (operation: string) => ({
    [`${operation}.catalogue`]: item.id,
    [`${operation}.revision`]: String(stateOf(item, "catalogue")?.revision),
  });
  return [
    { name: "publishEntry", kind: "catalogue publish", fixed: fixed("publish") },
    { name: "returnEntry", kind: "catalogue return", fixed: fixed("return"), shared: ["return.reason"] },
  ];
};

const revise: Responder = (item) => {
  const { code, name, ...rest } = stateOf(item, "catalogue")?.proposed ?? {};
  // The API's view includes default values, so this lists every other field.
  const others = Object.entries(rest).map(([field, value]) => {
    const shown = value === 0 || value === "unspecified" ? "" : value;
    return [`change.${field}`, typeof shown === "number" ? String(shown) : shown] as const;
  });
  return [
    {
      name: "reviseEntry",
      kind: "catalogue change",
      fixed: { "change.code": code },
      initial: { "change.name": name, ...Object.fromEntries(others) },
      each: ["change.name"],
      // The form itself displays the grounds that the attribute requires.
      more: others.map(([path]) => path).filter((path) => !/conditions|legal_basis/.test(path)),
    },
    { name: "retireEntry", kind: "catalogue retire", fixed: { "retire.catalogue": item.id } },
  ];
};

const report = { each: ["document"], more: ["note"] };

export const sharingResponders: Readonly<Record<string, Responder>> = {
  review_entry: review,
  revise_entry: revise,
  answer_share: answer,
  complete_share: (item) => [onRequest(item, "complete", ["document"]), onRequest(item, "end", ["reason"])],
  provide_share: (item) => [onRequest(item, "provided", [], ["document"])],
  correct_share: (item) => [onRequest(item, "corrected", ["reason"])],
  report_use: ({ id, next }) => [
    { kind: "attest use", fixed: { "scope.share": id, "scope.year": next.occasion }, ...report },
  ],
  erase_after_share: ({ id }) => [
    { name: "erasure", kind: "attest erasure", fixed: { "scope.share": id }, ...report },
  ],
};
