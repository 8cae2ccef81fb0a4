import { afterEach, expect, test, vi } from "vitest";
import { allPages } from "../src/ledger/all_pages.ts";
import { wasCutShort } from "../src/loaded.ts";

/** A node that has `total` rows, and tells them a thousand at a time. */
function node(total: number) {
  vi.stubGlobal("localStorage", { getItem: () => null });
  vi.stubGlobal("location", { origin: "http://node.invalid" });
  vi.stubGlobal("fetch", async (url: URL) => {
    const from = Number(url.searchParams.get("from") ?? 0);
    const subjects = Array.from({ length: Math.min(1000, total - from) }, (_, at) => from + at);
    return Response.json({ subjects, ...(from + 1000 < total && { next: `/list?from=${from + 1000}` }) });
  });
}

afterEach(() => void vi.unstubAllGlobals());

test.each([
  [0, 0, false],
  [2500, 2500, false],
  [10_000, 10_000, false],
  [10_001, 10_000, true],
])("of %i rows %i are read, and whether that is all is known", async (total, read, isCut) => {
  node(total);
  const { signal } = new AbortController();
  const rows = await allPages<number>("/list", signal);
  expect(rows).toHaveLength(read);
  expect(rows.at(-1)).toBe(read > 0 ? read - 1 : undefined);
  expect(wasCutShort(signal)).toBe(isCut);
});

test("a list is whole when what is behind its last row does not matter", async () => {
  node(50_000);
  const { signal } = new AbortController();
  expect(await allPages<number>("/list", signal, (last) => last > 1500)).toHaveLength(2000);
  expect(wasCutShort(signal)).toBe(false);
});
