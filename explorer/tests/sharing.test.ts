import { expect, test } from "vitest";
import { operationsFor, type RequestFields, stageOf } from "../src/pages/sharing/stage.ts";

const nowMs = 10_000;
const asked: RequestFields = {
  provider: "p",
  receiver: "r",
  status: "requested",
  attribute: "conditional",
  answer_due_s: "11",
};
const inUse: RequestFields = { status: "granted", terms: { to_s: "11" }, provided_at_s: "1" };

// The operations are those of the provider, the receiver and a regulator.
test.each<[string, RequestFields, string]>([
  ["requested", {}, "grant,refuse,ask,extend | end | grant,refuse,end"],
  ["requested", { answer_due_s: "10", attribute: "unconditional" }, "grant | end | grant,end"],
  ["incomplete", { status: "incomplete" }, "grant,refuse | complete,end | grant,refuse,end"],
  ["refused", { status: "refused", decided_by: "regulator" }, " |  | grant"],
  ["granted", { ...inUse, provided_at_s: "0" }, "provided | end | suspend,end"],
  ["provided", inUse, "suspend | correct,end | suspend,end"],
  ["provided", { ...inUse, resumed_by: "regulator" }, " | correct,end | suspend,end"],
  ["correcting", { ...inUse, correction: { defect: "Gaps" } }, "corrected,suspend | end | suspend,end"],
  ["suspended", { ...inUse, status: "suspended", suspended_by: "regulator" }, " | end | resume,end"],
  ["expired", { ...inUse, terms: { to_s: "10" } }, " |  | "],
])("the next steps of a request that is %s: %j", (stage, changes, operations) => {
  const request = { ...asked, ...changes };
  const offered = (oid: string) =>
    operationsFor(request, { oid, kinds: [oid === "regulator" ? oid : "department"] }, nowMs).join();
  expect(stageOf(request, nowMs)).toBe(stage);
  expect(["p", "r", "regulator"].map(offered).join(" | ")).toBe(operations);
  expect(offered("other")).toBe("");
});
