// The built pages in a browser, with a server that answers as a node would, under the content policy of one.

import { accessSync, constants, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { extname, join, normalize } from "node:path";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, inject } from "vitest";
import { failWhenIdle } from "./idle.ts";

export const contentPolicy =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; " +
  "worker-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

const { PATH: searchPath = "" } = process.env;

/** The headless shell has the same engine as the full browser, and opens pages faster. */
export const chromiumPath = ["chromium-headless-shell", "chromium"]
  .flatMap((name) => searchPath.split(":").map((folder) => join(folder, name)))
  .find((path) => {
    try {
      accessSync(path, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });

/**
 * What the node answers, by path, with or without its query: JSON, a text as it is, a problem, or a function that makes
 * one of them out of the query.
 */
export type Answers = Readonly<Record<string, unknown>>;

class Refusal {
  readonly status: number;
  readonly body: object;

  constructor(status: number, body: object) {
    this.status = status;
    this.body = body;
  }
}

export const problem = (status: number, code: string, fields: object = {}) =>
  new Refusal(status, { status, code, title: code, ...fields });

export interface View {
  readonly language?: "en" | "zh";
  readonly width?: number;
  readonly dark?: boolean;
}

export interface Pages {
  /** `at` is an address such as "#/nodes". Waits for its sentence. */
  open(at: string, answers: Answers, view?: View): Promise<Page>;
}

/** Nothing takes as long as this, except on a machine that builds something beside it. */
export const slowMachineMs = 300_000;

/** The limit for one wait while the browser is working. If it is idle, the wait fails sooner; see idle.ts. */
export const waitMs = slowMachineMs / 2;

const types: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
};

/** Tests in a browser, left out where there is none. They fail when it has complained about something. */
export function describePages(about: string, tests: (pages: Pages) => void): void {
  const name = `${about}, in a browser (needs chromium on PATH)`;
  describe.skipIf(!chromiumPath)(name, { timeout: slowMachineMs }, () => {
    let served: ServedPages;
    beforeAll(async () => {
      served = await servePages(inject("pages"));
    }, slowMachineMs);
    afterEach(() => served && closePages(served.browser));
    afterAll(() => served?.close(), slowMachineMs);
    tests({ open: (at, answers, view) => served.open(at, answers, view) });
  });
}

interface ServedPages extends Pages {
  readonly browser: Browser;
  close(): Promise<void>;
}

const defaults: Answers = {
  "/v1/restrictions": { restrictions: [], freezes: [] },
  "/v1/entitlements": { entitlements: [] },
  "/v1/tasks": { subjects: [] },
  "/v1/titles": { subjects: [] },
  "/v1/related": (query: URLSearchParams) =>
    query.get("kind") === "dispute" && query.has("open") ? { subjects: [] } : undefined,
  "/v1/duties": { duties: [], recipients: [] },
  "/v1/subjects?prefix=recall/&view=1&limit=1000": { subjects: [] },
};

/** Answers GET /v1/subjects?ids= from the answers for single subjects. */
function listedByIds(url: string, answers: Answers) {
  const query = new URLSearchParams(url.split("?")[1]);
  const subjects = query
    .get("ids")
    ?.split(",")
    .flatMap((id) => {
      const subject = query.get("prefix") + id;
      const answer = answers[`/v1/subjects/${subject}`];
      return answer && !(answer instanceof Refusal) ? { subject, id, ...answer } : [];
    });
  return subjects && { subjects };
}

async function servePages(folder: string): Promise<ServedPages> {
  let answers: Answers = {};
  const server = createServer(async (request, response) => {
    // The signing app's origin is "null".
    response.setHeader("Access-Control-Allow-Origin", "null");
    if (request.method === "OPTIONS")
      return response.writeHead(204, { "Access-Control-Allow-Headers": "Authorization, *" }).end();
    const { url = "/" } = request;
    const path = url.split("?")[0] as string;
    const known =
      answers[url] ??
      listedByIds(url, answers) ??
      (url === path ? undefined : defaults[url]) ??
      answers[path] ??
      defaults[path];
    const answer =
      (typeof known === "function" ? known(new URLSearchParams(url.split("?")[1])) : known) ??
      (path.startsWith("/v1/") ? problem(404, "E_NOT_FOUND") : undefined);
    if (answer instanceof Refusal) {
      response.writeHead(answer.status, { "Content-Type": "application/problem+json" });
      return response.end(JSON.stringify(answer.body));
    }
    if (answer) {
      response.writeHead(200, { "Content-Type": "application/json" });
      return response.end(typeof answer === "string" ? answer : JSON.stringify(answer));
    }
    const file = path === "/" ? "index.html" : normalize(path);
    const body = await readFile(join(folder, file)).catch(() => undefined);
    if (!body) return response.writeHead(404).end();
    const type = types[extname(file)] ?? "application/octet-stream";
    return response
      .writeHead(200, { "Content-Type": type, "Content-Security-Policy": contentPolicy })
      .end(body);
  });
  await new Promise<void>((done) => server.listen(0, "127.0.0.1", done));
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const browser = await startBrowser();
  const complaints: string[] = [];
  return {
    browser,
    async open(at, given, { language = "en", width = 1440, dark = false } = {}) {
      answers = given;
      const context = await browser.newContext({
        viewport: { width, height: 900 },
        locale: language === "zh" ? "zh-CN" : "en-GB",
        colorScheme: dark ? "dark" : "light",
      });
      const page = await context.newPage();
      page.on("pageerror", (fault) => complaints.push(`${at}: ${fault.message}`));
      page.on("console", (message) => {
        // The browser reports each answer that is not 2xx; pages show those themselves.
        const isAnswer = message.text().startsWith("Failed to load resource");
        if (message.type() === "error" && !isAnswer) complaints.push(`${at}: ${message.text()}`);
      });
      page.setDefaultTimeout(waitMs);
      await page.goto(`${origin}/${at}`);
      await page.locator("main h1").first().waitFor();
      return page;
    },
    async close() {
      await browser.close();
      await new Promise((done) => server.close(done));
      if (complaints.length > 0) throw new Error(complaints.join("\n"));
    },
  };
}

export const offlineOptions = [
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--disable-quic",
  "--no-proxy-server",
];

export async function startBrowser(): Promise<Browser> {
  if (!chromiumPath) throw new Error("No chromium on PATH. Install it with: scripts/setup test-all");
  const browser = await chromium.launch({
    executablePath: chromiumPath,
    args: offlineOptions,
  });
  failWhenIdle(browser, waitMs);
  return browser;
}

/** Open pages keep polling their node, which slows down later tests. */
export async function closePages(browser: Browser): Promise<void> {
  for (const context of browser.contexts()) {
    // A route handler that is still fetching would reject outside any test, and fail the whole run.
    for (const routed of [context, ...context.pages()]) await routed.unrouteAll({ behavior: "ignoreErrors" });
    await context.close();
  }
}

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** What keeps people from reading the page with a screen reader, a keyboard or weak eyes. */
export async function barriers(page: Page): Promise<string[]> {
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(`${axe};undefined`);
  return page.evaluate(async () => {
    const { axe } = globalThis as unknown as { axe: typeof import("axe-core") };
    // All rules run, but the elements that pass are not described.
    const { violations } = await axe.run({ resultTypes: ["violations"] });
    return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
  });
}
