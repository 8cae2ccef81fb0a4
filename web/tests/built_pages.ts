// The served pages, the signing app and the verifier, built once for all tests.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";
import type { TestProject } from "vitest/node";
import { designPage } from "./design_page.ts";

declare module "vitest" {
  export interface ProvidedContext {
    /** The folder in which they are. */
    readonly pages: string;
    /** The file: URL of circula.html. */
    readonly app: string;
    /** The file: URL of verify.html. */
    readonly verifier: string;
  }
}

export default async function buildPages({ provide }: TestProject): Promise<() => Promise<void>> {
  const folder = await mkdtemp(join(tmpdir(), "circula-pages-"));
  const root = join(import.meta.dirname, "..");
  const pages = join(folder, "pages");
  // Under Vitest's "test", Vite would make a development build.
  const { NODE_ENV } = process.env;
  Object.assign(process.env, { NODE_ENV: "production" });
  await build({ root, plugins: [designPage], logLevel: "error", build: { outDir: pages } });
  for (const config of ["app.config.ts", "verifier.config.ts"])
    await build({ configFile: join(root, config), logLevel: "error", build: { outDir: folder } });
  Object.assign(process.env, { NODE_ENV });
  provide("pages", pages);
  provide("app", pathToFileURL(join(folder, "circula.html")).href);
  provide("verifier", pathToFileURL(join(folder, "verify.html")).href);
  return () => rm(folder, { recursive: true });
}
