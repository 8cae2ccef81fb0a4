import { readFileSync } from "node:fs";
import type { Download, Page } from "playwright-core";
import { expect, vi } from "vitest";
import { waitMs } from "../browser.ts";

/** The name and the text of the file that `start` downloads, possibly in a new tab. */
export async function downloadAfter(page: Page, start: () => Promise<unknown>): Promise<[string, string]> {
  const started: Download[] = [];
  page.once("download", (one) => started.push(one));
  page.context().once("page", (tab) => tab.once("download", (one) => started.push(one)));
  await start();
  const file = await vi.waitFor(() => started[0] ?? expect.fail("no download"), { timeout: waitMs });
  return [file.suggestedFilename(), readFileSync(await file.path(), "utf8")];
}
