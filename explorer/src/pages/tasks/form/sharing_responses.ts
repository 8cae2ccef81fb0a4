// The responses to the tasks and duties of government sharing.
import type { JsonObject } from "circula";
import { formSpec } from "../../../forms/spec.ts";
import { valuesFromView } from "../../../forms/values.ts";
import { type Item, stateOf } from "./items.ts";
import type { Responder, TaskResponse } from "./response.ts";

type Operation = "grant" | "refuse" | "ask" | "extend" | "complete" | "provided" | "corrected" | "end";

/** The inputs are relative to the operation. */
function onRequest({ id }: Item, operation: Operation, each: string[], more: string[] = []): TaskResponse {
  const path = (name: string) => `${operation}.${name}`;
  return {
    name: `${operation}Share`,
    kind: `share ${operation}`,
    fixed: { [path("share")]: id },
    each: each.map(path),
    more: more.map(path),
  };
}

const answer: Responder = (item) => {
  const { asked_at_s, extended_working_days } = stateOf(item, "share") ?? {};
  const isInTime = !item.next.overdue;
  return [
    onRequest(item, "grant", [], ["terms.purposes", "terms.modes", "terms.to_s", "terms.retention_days"]),
    onRequest(item, "refuse", ["reason"]),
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
  const { proposed = {}, provider = "" } = stateOf(item, "catalogue") ?? {};
  const { inputs } = formSpec("catalogue change", { by: provider });
  const initial = valuesFromView(inputs, { change: proposed } as JsonObject, "");
  return [
    {
      name: "reviseEntry",
      kind: "catalogue change",
      fixed: { "change.code": proposed.code },
      initial,
      each: ["change.name"],
      more: inputs.filter(({ required }) => !required).map(({ path }) => path),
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
    {
      name: "useReport",
      kind: "attest use",
      fixed: { "scope.share": id, "scope.year": next.occasion },
      ...report,
    },
  ],
  erase_after_share: ({ id }) => [
    { name: "erasure", kind: "attest erasure", fixed: { "scope.share": id }, ...report },
  ],
};
