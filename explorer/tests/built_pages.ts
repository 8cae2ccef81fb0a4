// The served pages and the signing app, built once for all tests.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  export interface ProvidedContext {
    /** The folder in which they are. */
    readonly pages: string;
    /** The file: URL of circula.html. */
    readonly app: string;
  }
}

export default async function buildPages({ provide }: TestProject): Promise<() => Promise<void>> {
  const folder = await mkdtemp(join(tmpdir(), "circula-pages-"));
  const root = join(import.meta.dirname, "..");
  const pages = join(folder, "pages");
  await build({ root, logLevel: "error", build: { outDir: pages } });
  await build({ configFile: join(root, "app.config.ts"), logLevel: "error", build: { outDir: folder } });
  provide("pages", pages);
  provide("app", pathToFileURL(join(folder, "circula.html")).href);
  return () => rm(folder, { recursive: true });
}
