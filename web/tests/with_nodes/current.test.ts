// Pages on a node that is cut off, has restarted from a backup, or returns proofs of something else.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import {
  addKey,
  program,
  type Rehearsal,
  rehearse,
  restartFromBackup,
} from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { connectApp, submitKeys } from "./people.ts";

describe.skipIf(!program || !chromiumPath)(
  "a proven page (needs CIRCULA_BIN and chromium)",
  { timeout: slowMachineMs },
  () => {
    let browser: Browser;
    const markets: Rehearsal[] = [];
    beforeAll(async () => {
      Object.assign(process.env, { CIRCULA_PAGES: inject("pages") });
      browser = await startBrowser();
    }, slowMachineMs);
    afterAll(async () => {
      await browser?.close();
      for (const market of markets) market.end();
    }, slowMachineMs);

    function start(...options: string[]) {
      const market = rehearse(...options);
      markets.push(market);
      const [url = ""] = market.url.split(",");
      return { market, url, address: `#/organisation/${market.oid("provider")}` };
    }
    async function open(url: string): Promise<Page> {
      const page = await (await browser.newContext({ locale: "en-GB" })).newPage();
      page.setDefaultTimeout(waitMs);
      await page.goto(url);
      return page;
    }
    const heading = (page: Page, name: string) => page.getByRole("heading", { level: 1, name }).waitFor();
    const matches = (page: Page) => page.getByText("Ledger data matches its proof").waitFor();

    test("names its block, refuses another subject, and shows old state only on request", async () => {
      const { market, url, address } = start("--voters", "3");
      const page = await open(`${url}/${address}`);
      await matches(page);
      expect(await page.locator(".proof-scope").innerText()).toMatch(
        /^Ledger as of .* \(block \d+\)\..*unverified/,
      );

      const other = await (await fetch(`${url}/v1/subjects/org/${market.oid("buyer")}`)).text();
      await page.route(`**/v1/subjects/org/${market.oid("provider")}`, (route) =>
        route.fulfill({ body: other }),
      );
      await page.reload();
      await page.getByText("Does not match its proof").first().waitFor();
      await page.unrouteAll();

      for (const node of [2, 3]) {
        const [pid] = readFileSync(join(market.directory, `${node}/node.pid`), "utf8").split(" ");
        process.kill(Number(pid), "SIGKILL");
      }
      await page.reload();
      await heading(page, "Current data is unavailable");
      await page.getByText("The ledger was last proven as of").waitFor();
      expect(await page.locator("#main").isVisible()).toBe(false);
      expect(await barriers(page)).toEqual([]);
      await page.getByRole("button", { name: "View the old state" }).click();
      await page.getByText("Old state: not proven to be current").waitFor();
      await page.getByText("You are viewing old state").waitFor();
      expect(await page.locator(".proof [data-tone=valid]").count()).toBe(0);

      // This page has no proofs of its own.
      const catalogue = await open(`${url}/#/help`);
      await catalogue.route("**/v1/**", async (route) => {
        const response = await route.fetch();
        await route.fulfill({ response, headers: { ...response.headers(), "ledger-stale": "1" } });
      });
      await catalogue.goto(`${url}/#/catalogue`);
      await heading(catalogue, "Current data is unavailable");
      await catalogue.unrouteAll({ behavior: "ignoreErrors" });
    });

    test("fails after a restart from a backup until its reader accepts that, also in the signing app", async () => {
      const { market, url, address } = start();
      const [served, app] = [await open(url), await open(inject("app"))];
      await connectApp(app, url, join(market.directory, "policy.txt"));
      await app.getByText(`Node: ${url}`).waitFor();
      await restartFromBackup(market, async () => {
        addKey(market, "provider", "lost");
        await served.goto(`${url}/${address}`);
        await app.goto(inject("app") + address);
        for (const page of [served, app]) await matches(page);
      });
      addKey(market, "provider", "other");
      for (const page of [served, app]) {
        await page.reload();
        await heading(page, "The ledger's history has changed");
        const accept = page.getByRole("button", { name: "Accept the restart" });
        expect(await accept.isDisabled()).toBe(true);
        expect(await barriers(page)).toEqual([]);
        await page.getByLabel("has confirmed the restart").check();
        await accept.click();
        await matches(page);
        await page.getByText(/^Records after block \d+ .* may be lost/).waitFor();
      }
    });

    test("goes on through another node, with its session, when its node stalls or stops", async () => {
      const { market, address } = start("--voters", "3");
      const nodes = market.url.split(",");
      const policy = readFileSync(join(market.directory, "policy.txt"), "utf8");
      const entered = JSON.stringify({ url: nodes[0], nodes, policy, portals: [] });
      const app = await open(inject("app"));
      await app.evaluate((text) => {
        localStorage.setItem("circula-connection", text);
        history.replaceState({ enteredConnection: text }, "", "#/sign-in");
      }, entered);
      await app.reload();
      await submitKeys(app, [join(market.directory, "homes/provider/keys/officer.pem")]);
      await app.waitForURL((url) => !url.hash.startsWith("#/sign-in"));

      const signedInAt = (port?: string) =>
        app.waitForResponse(
          (one) => one.url().endsWith("/v1/session") && one.ok() && new URL(one.url()).port !== port,
        );
      const pidOf = (node: number) =>
        Number(readFileSync(join(market.directory, `${node}/node.pid`), "utf8").split(" ")[0]);
      const ports = nodes.map((url) => new URL(url).port);
      let [node, stalled] = [1, 0];
      for (const signal of ["SIGSTOP", "SIGKILL"]) {
        const moved = signedInAt(ports[node - 1]);
        process.kill(pidOf(node), signal);
        if (signal === "SIGSTOP") stalled = pidOf(node);
        try {
          await app.evaluate(
            (hash) => location.assign(hash),
            signal === "SIGSTOP" ? address : `#/organisation/${market.oid("buyer")}`,
          );
          node = ports.indexOf(new URL((await moved).url()).port) + 1;
          await matches(app);
        } finally {
          process.kill(stalled, "SIGCONT");
        }
      }
    });
  },
);
