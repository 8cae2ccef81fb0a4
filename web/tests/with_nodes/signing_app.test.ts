// circula.html, opened from disk, against a real node.
import { createHash, createPrivateKey, generateKeyPairSync } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, inject, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { openFromMenu } from "../menu.ts";
import { connectApp, newPerson, submitKeys } from "./people.ts";
import { confirm } from "./signing.ts";

describe.skipIf(!chromiumPath || !program)(
  "the signing app (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let browser: Browser;
    let market: Rehearsal;
    let context: BrowserContext;
    const errors: string[] = [];

    beforeAll(async () => {
      market = rehearse();
      browser = await startBrowser();
    }, slowMachineMs);
    beforeEach(async () => {
      context = await browser.newContext({ locale: "en-GB" });
      context.setDefaultTimeout(waitMs);
      context.on("weberror", (fault) => errors.push(fault.error().message));
    });
    afterEach(async () => {
      await closePages(browser);
      expect(errors.splice(0)).toEqual([]);
    });
    afterAll(async () => {
      await browser?.close();
      market?.end();
    }, slowMachineMs);

    const path = (...parts: string[]) => join(market.directory, ...parts);
    const key = (name: string, member = "provider") => path("homes", member, "keys", name);
    const sentTokens = new WeakMap<Page, string>();
    const sentToken = (page: Page) => sentTokens.get(page) ?? null;
    const sessionStatus = async (token: string | null) =>
      (
        await fetch(`${market.url}/v1/whoami`, {
          headers: { Authorization: `Bearer ${token}`, Connection: "close" },
        })
      ).status;

    function write(name: string, content: string | Buffer): string {
      writeFileSync(path(name), content);
      return path(name);
    }

    async function openTab(address = ""): Promise<Page> {
      const page = await context.newPage();
      page.on("request", (request) => {
        const { authorization } = request.headers();
        const token = authorization?.replace("Bearer ", "");
        if (token && request.method() === "GET") sentTokens.set(page, token);
      });
      await page.goto(inject("app") + address);
      return page;
    }

    /** The sign-in page of a connected app, which continues to the list of keys. */
    async function openSignIn(): Promise<Page> {
      const page = await openTab();
      await connectApp(page, market.url, path("policy.txt"));
      await page.getByText(`Node: ${market.url}`).waitFor();
      await page.goto(`${inject("app")}#/sign-in?next=%23/settings`);
      return page;
    }

    async function openSignedIn(): Promise<Page> {
      const page = await openSignIn();
      await submitKeys(page, [key("cdo.pem")]);
      await page.getByRole("cell", { name: "cdo.pem" }).waitFor();
      return page;
    }

    test("is written by circula up, with its licences, and never served", async () => {
      expect(readFileSync(path("circula.html"), "utf8")).toMatch(/<pre id="licences" hidden>[^<]+preact/);
      expect((await fetch(`${market.url}/circula.html`, { headers: { Connection: "close" } })).status).toBe(
        404,
      );
    });

    test("refuses to run from a website", async () => {
      await context.route(`${market.url}/app`, (route) =>
        route.fulfill({ contentType: "text/html", body: readFileSync(new URL(inject("app"))) }),
      );
      const page = await context.newPage();
      await page.goto(`${market.url}/app`);
      await page.getByRole("heading", { name: "Open this file from your computer" }).waitFor();
      expect(await page.locator("input").count()).toBe(0);
    });

    test("connects only to a reachable node of the policy's chain", async () => {
      const page = await openTab();
      await connectApp(page, market.url, write("notes.txt", "notes"));
      await page.locator("[aria-invalid=true]:focus").waitFor();
      await page.getByText("notes.txt").waitFor();
      await connectApp(page, market.url, join(import.meta.dirname, "../recorded/policy.txt"));
      await page.getByText("serves a different ledger").waitFor();
      expect(await barriers(page)).toEqual([]);
      await connectApp(page, market.url.replace("http:", "https:"), path("policy.txt"));
      await page.getByText("Cannot reach").waitFor();
      expect(await page.evaluate(() => localStorage.length)).toBe(0);
    });

    test("explains unusable keys, then signs in with an encrypted and a plain one", async () => {
      const form = { type: "pkcs8", format: "pem" } as const;
      const unknown = write("new.pem", generateKeyPairSync("ed25519").privateKey.export(form));
      const cdo = createPrivateKey(readFileSync(key("cdo.pem")));
      const encrypted = write(
        "encrypted.pem",
        cdo.export({ ...form, cipher: "aes-256-cbc", passphrase: "青山 42" }),
      );
      const revoked = readFileSync(key("finance-2.pub"), "utf8").slice(0, 64);
      market.run("submit", "key", "revoke", revoked, "--home", path("homes", "provider"));

      const page = await openSignIn();
      await page.getByText("Finance: funding contracts").waitFor();
      await submitKeys(page, [key("cdo.pub")]);
      await page.locator("[aria-invalid=true]:focus").waitFor();
      await page.getByText("cdo.pub is a public key").waitFor();
      for (const [message, ...files] of [
        ["new.pem is not registered", unknown],
        ["finance-2.pem has been revoked", key("finance-2.pem")],
        ["belong to different organisations", key("cdo.pem"), key("finance.pem", "buyer")],
        ["Enter the passphrase for encrypted.pem", encrypted, key("finance.pem")],
      ] as const) {
        await submitKeys(page, files);
        await page.getByText(message).waitFor();
      }
      const passphrase = page.getByLabel("Passphrase");
      await passphrase.fill("wrong");
      await passphrase.press("Enter");
      await page.getByText("does not unlock encrypted.pem").waitFor();
      expect(await barriers(page)).toEqual([]);
      await passphrase.fill("青山 42");
      await passphrase.press("Enter");
      await page.getByRole("row", { name: "encrypted.pem CDO" }).waitFor();

      await submitKeys(page, [key("cdo.pem", "buyer")]);
      await page.getByText("belongs to another organisation").waitFor();
      await submitKeys(page, [key("cdo.pem"), key("officer.pem")]);
      await page.getByRole("cell", { name: "officer.pem" }).waitFor();
      expect(await page.getByRole("cell", { name: ".pem" }).count()).toBe(3);
    });

    test("stores neither a key nor a token, and closes its session at sign-out", async () => {
      const first = await openSignedIn();
      const token = sentToken(first);
      expect(await first.evaluate(() => ({ ...localStorage, ...sessionStorage }))).toMatchObject({
        "circula-connection seals": expect.stringMatching(/^[0-9a-f]{64}$/),
      });
      expect(await first.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(token);
      const second = await openTab("#/settings");
      await second.getByRole("banner").getByRole("link", { name: "Sign in" }).waitFor();
      expect(await sessionStatus(token)).toBe(200);

      await first.getByRole("button", { name: "Sign out" }).click();
      await expect.poll(() => sessionStatus(token), { timeout: waitMs }).toBe(401);
    });

    test("unlocks no key after another local file has changed its settings", async () => {
      await openSignedIn();
      const honest = await openTab();
      await submitKeys(honest, [key("cdo.pem")]);
      await honest.getByRole("button", { name: "Sign out" }).waitFor();

      await honest.goto(pathToFileURL(write("other.html", "<p>")).href);
      await honest.evaluate(() => {
        const settings = JSON.parse(localStorage.getItem("circula-connection") ?? "");
        localStorage.setItem(
          "circula-connection",
          JSON.stringify({ ...settings, portals: ["http://127.0.0.1:1"] }),
        );
      });
      const page = await openTab();
      await submitKeys(page, [key("cdo.pem")]);
      await page.getByText("another file has changed it").waitFor();

      await page.goto(`${inject("app")}#/settings/connection`);
      expect(await page.getByLabel("Portal or node address").inputValue()).toBe("");
      await connectApp(page, market.url, path("policy.txt"));
      await submitKeys(page, [key("cdo.pem")]);
      await page.getByRole("button", { name: "Sign out" }).waitFor();
    });

    test("renews the session without disturbing a form, and locks idle keys", async () => {
      await context.clock.install();
      const page = await openSignedIn();
      const token = sentToken(page);
      await page.getByLabel("Key files").setInputFiles(key("finance.pem"));
      const renewed = page.waitForResponse((response) => response.url().endsWith("/v1/session"));
      await context.clock.fastForward("16:00");
      await renewed;
      await page.keyboard.press("Shift");
      await context.clock.fastForward("16:00");
      await expect.poll(() => sessionStatus(token), { timeout: waitMs }).toBe(401);
      await page.getByRole("cell", { name: "cdo.pem" }).waitFor();
      await context.clock.fastForward("16:00");
      await page.getByText("No key is unlocked").waitFor();
      await page.getByText("finance.pem").waitFor();
    });

    test("replaces a session that the node has lost", async () => {
      const page = await openSignedIn();
      const headers = { Authorization: `Bearer ${sentToken(page)}`, Connection: "close" };
      expect((await fetch(`${market.url}/v1/session`, { method: "DELETE", headers })).status).toBe(204);
      await openFromMenu(page, "nodes");
      await expect.poll(async () => sessionStatus(sentToken(page)), { timeout: waitMs }).toBe(200);
    });

    test("signs and submits a record, and hashes a file", async () => {
      const content = write("tides.csv", "3,4\n");
      const asset = ["asset", "--title", "Tide tables", "--content", content];
      market.run(
        "draft",
        ...asset,
        "--key",
        "cdo",
        "-o",
        path("draft.json"),
        "--home",
        path("homes", "provider"),
      );
      const page = await openSignedIn();
      await page.goto(`${inject("app")}#/draft`);
      await page.locator("input[accept='.json']").setInputFiles(path("draft.json"));
      await confirm(page);
      await page.locator("[data-result=accepted]").waitFor();
      await page.goto(`${inject("app")}#/certificate`);
      await page.locator("main input[type=file]:not([accept])").setInputFiles(content);
      const digest = createHash("sha256").update(readFileSync(content)).digest("hex");
      await page.waitForURL(({ hash }) => hash === `#/find/${digest}`);
    });

    test("opens a pasted link, and checks proofs against the pinned policy only", async () => {
      const content = write("data.csv", "1,2\n");
      const output = market.run(
        "submit",
        "asset",
        "--title",
        "Bus GPS",
        "--content",
        content,
        "--home",
        path("homes", "provider"),
      );
      const address = `#/title/${/as-\w+/.exec(output)?.[0]}`;
      const { page, go } = await newPerson(browser, market, "provider", (error) => errors.push(error));
      await page.setViewportSize({ width: 1440, height: 900 });
      const search = page.getByRole("banner").getByRole("searchbox");
      await search.fill(`${market.url}/${address}`);
      await search.press("Enter");
      await page.getByRole("heading", { level: 1, name: "Bus GPS" }).waitFor();
      await page.locator(".proof-matches").first().waitFor();
      expect(await page.locator("footer .print-only").textContent()).toBe(`${market.url}/${address}`);

      const chainLine = /^# chain .*/m;
      const [ownChain = ""] = chainLine.exec(readFileSync(path("policy.txt"), "utf8")) ?? [];
      const otherVoters = readFileSync(join(import.meta.dirname, "../recorded/policy.txt"), "utf8");
      await go("#/settings/connection");
      await connectApp(page, market.url, write("other.txt", otherVoters.replace(chainLine, ownChain)));
      await page.getByText(`Node: ${market.url}`).waitFor();
      await go(address);
      await page.locator(".proof summary", { hasText: "not checked" }).click();
      await page.getByLabel("has confirmed the new signers").first().check();
      await page.getByRole("button", { name: "Replace policy.txt" }).first().click();
      await page.getByText("Trust policy in use").waitFor();
      expect(await page.locator("main pre").textContent()).toBe(readFileSync(path("other.txt"), "utf8"));
    });
  },
);
