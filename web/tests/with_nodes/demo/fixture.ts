import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import type { Link } from "../../../src/navigation.ts";
import { closePages, slowMachineMs, startBrowser, waitMs } from "../../browser.ts";
import { openFromMenu } from "../../menu.ts";
import { type Demo, startDemo } from "../demo.ts";

export let demo: Demo;
export let output: string;
/** The origins of the portal and of its hosting connector. */
export let services: readonly string[];
export let browser: Browser;
export const complaints: string[] = [];

export function useDemo(language: "en" | "zh"): void {
  beforeAll(async () => {
    demo = startDemo(language);
    output = await demo.ready;
    const portal = output.match(/http:\S+(?=\/$)/gm)?.at(-1) ?? "";
    services = [portal, (await (await fetch(`${portal}/v1/portal`)).json()).hosting];
    browser = await startBrowser();
  }, slowMachineMs);
  afterEach(() => closePages(browser));
  afterAll(async () => {
    await browser?.close();
    await demo?.end();
    expect(complaints).toEqual([]);
  }, slowMachineMs);
}

export async function open(address: string, locale: string, offline = false): Promise<Page> {
  const context = await browser.newContext({ locale, offline, viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  page.setDefaultTimeout(waitMs);
  page.on("pageerror", (fault) => complaints.push(fault.message));
  page.on("console", (message) => {
    // The browser reports each answer that is not 2xx; pages show those themselves.
    const isAnswer = message.text().startsWith("Failed to load resource");
    if (message.type() === "error" && !isAnswer) complaints.push(message.text());
  });
  const [portal, host] = services;
  // The site also asks a node and the host.
  const origins = [
    new URL(address).origin,
    ...(address.startsWith(portal ?? "") ? [host, ...(output.match(/http:\/\/[\d.:]+/g) ?? [])] : [portal]),
  ];
  page.on("request", (request) => {
    const { origin, pathname } = new URL(request.url());
    // Before signing, a page asks the seller's own connector whether it serves the product.
    const checksHazard = pathname.startsWith("/v1/served/");
    if (!origins.includes(origin) && !checksHazard) complaints.push(`asked for ${request.url()}`);
  });
  await page.goto(address);
  return page;
}

/** Signs in, and goes on to a page of the menu. */
export async function signIn(member: string, locale: string, to: Link) {
  const page = await open(demo.link(member), locale);
  // Visitors see some of these links too, and following one too early abandons the sign-in.
  await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
  await openFromMenu(page, to);
  return page;
}

export const answer = (page: Page, name: RegExp) => page.getByRole("heading", { level: 1, name }).waitFor();

/** Returns a function that waits until the page has finished its requests and rendered their results. */
export function watchLoading(page: Page): () => Promise<void> {
  const pending = new Set<unknown>();
  let events = 0;
  const end = (request: unknown) => {
    pending.delete(request);
    events += 1;
  };
  page.on("request", (request) => request.resourceType() === "fetch" && pending.add(request));
  page.on("response", (response) => end(response.request())).on("requestfailed", end);
  return async () => {
    for (let seen = -1; seen !== events || pending.size > 0;) {
      seen = events;
      await page.locator(".loading").first().waitFor({ state: "detached" });
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 100))));
    }
  };
}

/** Opens the demo's site with the member's printed link. */
export async function openSite(member: string, locale: string): Promise<Page> {
  const link = (name: string) =>
    new RegExp(`${name}@demo\\.example.*\\s+(\\S+)`).exec(output)?.[1] ?? expect.fail(output);
  const page = await open(member === "visitor" ? new URL(link("buyer")).origin : link(member), locale);
  await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
  return page;
}
