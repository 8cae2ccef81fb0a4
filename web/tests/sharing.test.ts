import { expect, test } from "vitest";
import { type RequestFields, stageOf } from "../src/sharing/stage.ts";

const nowMs = 10_000;
const asked: RequestFields = { status: "requested" };
const inUse: RequestFields = { status: "granted", terms: { to_s: "11" }, provided_at_s: "1" };

test.each<[string, RequestFields]>([
  ["requested", {}],
  ["incomplete", { status: "incomplete" }],
  ["refused", { status: "refused", decided_by: "regulator" }],
  ["granted", { ...inUse, provided_at_s: "0" }],
  ["provided", inUse],
  ["correcting", { ...inUse, correction: { defect: "Gaps" } }],
  ["suspended", { ...inUse, status: "suspended", suspended_by: "regulator" }],
  ["expired", { ...inUse, terms: { to_s: "10" } }],
])("a request is %s: %j", (stage, changes) => {
  expect(stageOf({ ...asked, ...changes }, nowMs)).toBe(stage);
});
