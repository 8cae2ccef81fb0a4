// People of a market, each with a browser of their own and a home with keys, who do what the pages ask of them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { expect, inject } from "vitest";
import type { Rehearsal } from "../../../sdk/js/tests/client/rehearsal.ts";
import { waitMs } from "../browser.ts";

export interface Person {
  readonly page: Page;
  /** What a command says, in this person's home. */
  run(...words: string[]): string;
  /** Opens a page by its address, such as "#/sell". */
  go(address: string): Promise<void>;
  press(button: string | RegExp): Promise<void>;
}

export interface PersonOptions {
  readonly locale?: "en-GB" | "zh-CN";
  /** The key files to sign in with. By default: cdo, finance and officer. */
  readonly keys?: readonly string[];
  /** Opens this URL, or this address in the signing app, and unlocks no key. */
  readonly link?: string;
  /** Runs before the first page opens. */
  readonly prepare?: (context: BrowserContext) => Promise<unknown>;
}

export async function connectApp(page: Page, url: string, policyFile: string): Promise<void> {
  await page.getByLabel(/^(Portal or node address|门户或节点地址)$/).fill(url);
  await page.locator("input[accept='.txt']").setInputFiles(policyFile);
  await page.getByRole("button", { name: /^(Connect|连接)$/ }).click();
}

/** Has the effect of `connectApp`, which would load the app twice. */
export async function presetConnection(
  page: Page,
  policyFile: string,
  url: string,
  portals?: string[],
): Promise<void> {
  const status = async () => (await fetch(`${url}/v1/status`, { headers: { Connection: "close" } })).json();
  const policy = readFileSync(policyFile, "utf8");
  const entered = JSON.stringify({ url, policy, portals: portals ?? (await status()).portals });
  // All local files share one storage. An init script would be too early: Chromium then sometimes shows an empty one.
  await page.goto(pathToFileURL(policyFile).href);
  await page.evaluate((text) => localStorage.setItem("circula-connection", text), entered);
  await page.addInitScript(
    (enteredConnection) => history.state ?? history.replaceState({ enteredConnection }, ""),
    entered,
  );
}

/** Opens a read-only session, and returns its link to the node's pages. */
export function signInLink(market: Pick<Rehearsal, "run">, member: string): string {
  const output = market.run("page", "--home", `homes/${member}`);
  return /^http\S+/m.exec(output)?.[0] ?? expect.fail(output);
}

const lastKeys = new WeakMap<Page, readonly string[]>();

/** Chooses unencrypted key files in the sign-in or unlock form, and submits it. */
export async function submitKeys(page: Page, files: readonly string[]): Promise<void> {
  lastKeys.set(page, files);
  const input = page.locator("input[accept*='.pem']");
  await input.setInputFiles(files);
  await page.locator("form", { has: input }).locator("[type=submit]").click();
}

/** A reload ends the signing app's session, so this signs in again, and returns to the same page. */
export async function reloadApp(page: Page): Promise<void> {
  const next = new URL(page.url()).hash;
  await page.evaluate(
    (hash) => history.replaceState(history.state, "", hash),
    `#/sign-in?next=${encodeURIComponent(next)}`,
  );
  await page.reload();
  await submitKeys(page, lastKeys.get(page) ?? []);
  await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
}

/** Runs in the page. Shows all steps and options of the seller's form, and the controls for API keys, so that a test can use any. */
function unfoldOptions(): void {
  new MutationObserver(() => {
    for (const step of document.querySelectorAll(".application div[hidden]")) step.removeAttribute("hidden");
    for (const options of document.querySelectorAll("details:not([open])"))
      if (options.closest(".application form") || /^API (keys|密钥)/.test(options.textContent))
        options.setAttribute("open", "");
  }).observe(document, { subtree: true, childList: true, attributeFilter: ["hidden", "open"] });
}

/** By default, signs in to the signing app. */
export async function newPerson(
  browser: Browser,
  market: Pick<Rehearsal, "directory" | "run">,
  member: string,
  complain: (about: string) => void,
  { locale = "en-GB", keys = ["cdo", "finance", "officer"], link, prepare }: PersonOptions = {},
): Promise<Person> {
  const home = join(market.directory, "homes", member);
  const run = (...words: string[]) => market.run(...words, "--home", home);
  const context = await browser.newContext({ locale, viewport: { width: 1280, height: 800 } });
  await prepare?.(context);
  await context.addInitScript(unfoldOptions);
  const page = await context.newPage();
  page.setDefaultTimeout(waitMs);
  page.on("pageerror", (fault) => complain(`${member}: ${fault.message}`));
  page.on("console", (message) => {
    // The browser reports each answer that is not 2xx; pages show those themselves.
    const isAnswer = message.text().startsWith("Failed to load resource");
    if (message.type() === "error" && !isAnswer) complain(`${member}: ${message.text()}`);
  });
  const start = new URL(link ?? "#/sign-in", inject("app"));
  if (start.protocol === "file:") {
    const [url] = JSON.parse(readFileSync(join(home, "settings.json"), "utf8")).url.split(",");
    await presetConnection(page, join(market.directory, "policy.txt"), url);
  }
  await page.goto(start.href);
  if (!link) {
    await submitKeys(
      page,
      keys.map((key) => join(home, "keys", `${key}.pem`)),
    );
  }
  await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));

  const press = (name: string | RegExp) =>
    page.getByRole("button", { name, exact: typeof name === "string" }).click();
  const go = async (address: string) => {
    await page.evaluate((hash) => {
      location.hash = hash;
    }, address);
  };
  return {
    page,
    run,
    go,
    press,
  };
}
