import { readdirSync, readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import waits from "../../../../definitions/waits.json" with { type: "json" };
import { ledgerTerms, listDuties, listTasks } from "../../src/index.ts";

afterEach(() => void vi.unstubAllGlobals());

test("listTasks continues past an empty page", async () => {
  const pages: Record<string, object> = {
    "?for=1": { subjects: [], next: "/v1/tasks?cursor=7&for=1" },
    "?cursor=7&for=1": { subjects: [{ id: "ct-1" }] },
  };
  vi.stubGlobal("fetch", async (url: URL) => Response.json(pages[url.search]));
  const ids = [];
  for await (const { id } of listTasks({ url: "http://node.invalid" }, { for: "1" })) ids.push(id);
  expect(ids).toEqual(["ct-1"]);
});

test("listDuties yields every page", async () => {
  const pages: Record<string, object> = {
    "?status=late": { duties: [], next: "/v1/duties?cursor=7&status=late" },
    "?cursor=7&status=late": { duties: [{ id: "lc-1" }] },
  };
  vi.stubGlobal("fetch", async (url: URL) => Response.json(pages[url.search]));
  const read = [];
  for await (const page of listDuties({ url: "http://node.invalid" }, { status: "late" })) read.push(page);
  expect(read).toEqual(Object.values(pages));
});

test.each([
  ["action", "task_actions"],
  ["otherwise", "task_outcomes"],
] as const)("each value of Task::%s has a label in both languages", (field, list) => {
  const root = new URL("../../../../", import.meta.url);
  const source = ["ledger/", "node/api/", "services/portal/"]
    .flatMap((folder) => readdirSync(new URL(folder, root), { recursive: true }).map((file) => folder + file))
    .filter((file) => /\.(h|cpp)$/.test(file))
    .map((file) => readFileSync(new URL(file, root), "utf8"))
    .join("");
  const assignments = source.match(new RegExp(`\\.${field} =(\\([^?;]*\\)|[^,;}])*`, "g"));
  const codes = new Set(assignments?.join().match(/(?<=")\w+(?=")/g));
  if (field === "otherwise") for (const { meanwhile } of Object.values(waits)) codes.add(meanwhile);
  // The portal stores some of its actions, instead of assigning them.
  else
    for (const [action, row] of Object.entries(waits))
      if ("source" in row && row.source === "portal") codes.add(action);
  for (const terms of Object.values(ledgerTerms)) expect(new Set(Object.keys(terms[list]))).toEqual(codes);
});
