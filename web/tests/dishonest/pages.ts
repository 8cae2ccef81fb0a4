// biome-ignore-all lint/performance/useDomNodeTextContent: only visible text makes a claim
// The title and income pages, as the node serves them, and verify.html.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page, Request } from "playwright-core";
import { vi } from "vitest";
import { waitMs } from "../browser.ts";
import { mark, type Result } from "./answer.ts";
import { savedProof, saveProof } from "./saved_proof.ts";
import type { Client } from "./trial.ts";
import { filledIn } from "./world.ts";

/** Runs in the page. */
function readPage(markSource: string): Result | undefined {
  const main = [...document.querySelectorAll("main")].find((one) => one.checkVisibility());
  if (!main?.innerText || document.querySelector(".loading, [aria-busy=true]")) return undefined;
  const closed = [...main.querySelectorAll("details:not([open])")].filter((one) => !one.closest(".proof"));
  for (const details of closed) details.setAttribute("open", "");
  if (closed.length > 0) return undefined;
  const isGreen = [...main.querySelectorAll<HTMLElement>("[data-tone=valid]")].some(({ innerText }) =>
    /verified|match/i.test(innerText),
  );
  if (!isGreen || main.querySelector("[role=alert]")) return { failed: main.innerText };

  const isMarked = (element: Element | null) => new RegExp(markSource, "i").test(element?.textContent ?? "");
  const marked = [
    ...[...main.querySelectorAll<HTMLElement>("section, figure")].filter((one) =>
      isMarked(one.querySelector("h2, h3")),
    ),
    ...[...main.querySelectorAll<HTMLElement>("p, li, tr, dd")].filter(isMarked),
  ];
  const lines = ({ innerText }: HTMLElement) => innerText.match(/.*\S.*/g) ?? [];
  const unverified = marked.flatMap(lines);
  // A proof's time is a claim, although the rest of its paragraph may list what is unverified.
  const times = marked.flatMap((one) => [...one.querySelectorAll<HTMLElement>(":scope.proof-scope > b")]);
  // An offered action states nothing about the ledger.
  const ignored = [...marked, ...main.querySelectorAll<HTMLElement>(".actions, .button")];
  for (const element of ignored) element.style.display = "none";
  const verified = lines(main);
  for (const element of ignored) element.style.display = "";
  return { verified: [...times.flatMap(lines), ...verified], unverified };
}

/** One tab for all trials, because a new one must compile the scripts again. */
async function newTab(browser: Browser) {
  const page = await (await browser.newContext({ locale: "en-GB" })).newPage();
  page.setDefaultTimeout(waitMs);
  await page.addInitScript(() => {
    const { now } = Date;
    Date.now = () => now() + Number(localStorage.getItem("laterMs"));
  });
  const pending = new Set<Request>();
  let crash: Error | undefined;
  page.on("request", (request) => pending.add(request));
  page.on("requestfinished", (request) => pending.delete(request));
  page.on("requestfailed", (request) => pending.delete(request));
  page.on("pageerror", (fault) => {
    crash = fault;
  });

  /** Opens `start`, performs `action`, and reads the page once it has no open request and has stopped changing. */
  return async (start: string, action: (page: Page) => Promise<unknown>): Promise<Result> => {
    await page.goto(start);
    pending.clear();
    crash = undefined;
    await action(page);
    let previous = "";
    const settled = async () => {
      const result = pending.size === 0 ? await page.evaluate(readPage, mark.source) : undefined;
      const before = previous;
      previous = pending.size === 0 && result ? JSON.stringify(result) : "";
      return crash ?? (before !== "" && before === previous && result);
    };
    const result = await vi.waitUntil(settled, { timeout: waitMs, interval: 50 });
    if (result instanceof Error) throw result;
    return result;
  };
}

type Tab = Awaited<ReturnType<typeof newTab>>;

function servedPage(tab: () => Promise<Tab>, member: string, address: string, proves: string[]): Client {
  return {
    name: `${address} (${member})`,
    kind: "page",
    isSlow: true,
    family: address.split(/[/?]/)[1] ?? "",
    proves,
    async open(world) {
      const { market, proxy } = world;
      const token = /sign-in\/([\w-]+)/.exec(market.run("page", "--home", `homes/${member}`))?.[1];
      const read = await tab();
      let isFirst = true;
      return (laterMs) =>
        read(`${proxy.url}/livez`, async (page) => {
          await page.evaluate(
            ([isFirst, items]) => {
              if (isFirst) localStorage.clear();
              Object.assign(localStorage, items);
            },
            [isFirst, { "circula-session": token, laterMs }] as const,
          );
          isFirst = false;
          await page.goto(`${proxy.url}/${filledIn(world, address)}`);
        });
    },
  };
}

/** Adds a saved file after a genuine document, whose verdict must not cover it. */
function verifierPage(tab: () => Promise<Tab>, ...rights: string[]): Client {
  const name = `verify.html (rights ${rights})`;
  return {
    ...savedProof,
    name,
    kind: "verify.html",
    family: "verify.html",
    async open(world) {
      const path = (file: string) => join(world.market.directory, file);
      if (!existsSync(path("genuine.html")))
        world.market.run(
          "history",
          world.asset,
          "--right",
          "H",
          "-o",
          "genuine.html",
          "--home",
          "homes/buyer",
        );
      const read = await tab();
      return async () => {
        const saved = await saveProof(world, ...rights);
        return read(pathToFileURL(path("verify.html")).href, async (page) => {
          const input = page.locator("input[type=file]").first();
          await input.setInputFiles(["policy.txt", "genuine.html"].map(path));
          await page.locator("[data-tone=valid]").first().waitFor();
          await input.setInputFiles(saved);
        });
      };
    },
  };
}

export function pageClients(browser: () => Browser): Client[] {
  let opened: Promise<Tab> | undefined;
  const tab = () => (opened ??= newTab(browser()));
  return [
    servedPage(tab, "regulator", "#/title/$asset?tab=history", ["merchant", "8,765.00", "unfounded"]),
    servedPage(tab, "regulator", "#/title/$asset", ["merchant", "inquiry"]),
    servedPage(tab, "vendor-b", "#/title/$product", ["Frozen"]),
    servedPage(tab, "vendor-b", "#/income", ["570.00"]),
    servedPage(tab, "vendor-b", "#/income?tab=lines", ["570.00"]),
    servedPage(tab, "buyer", "#/account/purchases", ["Purchase statement"]),
    verifierPage(tab, "O"),
    verifierPage(tab, "U", "O"),
  ];
}
