// The generic pages in a browser: forms, objects, blocks and records.
import { createHash, createHmac, generateKeyPairSync } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { forms } from "../../src/forms/catalogue.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson } from "./people.ts";
import { confirm } from "./signing.ts";

const upload = (name: string, content: string | Buffer) => ({
  name,
  mimeType: "text/plain",
  buffer: Buffer.from(content),
});
const heading = (page: Page, name: string) =>
  page.getByRole("heading", { level: 1, name, exact: true }).waitFor();
const follow = (page: Page, name: string) =>
  page.locator("main").getByRole("link", { name, exact: true }).first().click();

describe.skipIf(!chromiumPath || !program)(
  "generic pages (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let browser: Browser;
    let market: Rehearsal;
    let asset: string;
    let entry: { record: string; index: string; height: string };
    const errors: string[] = [];
    const get = async (path: string) =>
      (await fetch(`${market.url}/v1/${path}`, { headers: { Connection: "close" } })).json();
    const signIn = (member: string, locale: "en-GB" | "zh-CN" = "en-GB") =>
      newPerson(browser, market, member, (error) => errors.push(error), { locale });

    function register(title: string): void {
      writeFileSync(join(market.directory, "data.csv"), title);
      market.run("submit", "asset", "--title", title, "--content", "data.csv", "--home", "homes/provider");
    }

    async function visit(address: string): Promise<Page> {
      const page = await (await browser.newContext({ locale: "en-GB" })).newPage();
      page.setDefaultTimeout(waitMs);
      page.on("pageerror", ({ message }) => errors.push(message));
      await page.goto(`${market.url}/${address}`);
      return page;
    }

    beforeAll(async () => {
      market = rehearse();
      register("Bus GPS");
      asset = (await get("subjects?prefix=asset/")).subjects[0].id;
      [entry] = (await get(`history/asset/${asset}`)).rows;
      for (let number = 1; number <= 12; number += 1) register(`Sensor ${number}`);
      browser = await startBrowser();
    }, slowMachineMs);
    afterEach(async () => {
      await closePages(browser);
      expect(errors.splice(0)).toEqual([]);
    });
    afterAll(async () => {
      await browser?.close();
      market?.end();
    }, slowMachineMs);

    test.each(["en-GB", "zh-CN"] as const)(
      "every form renders with labelled controls in %s",
      async (locale) => {
        const { page, go } = await signIn("provider", locale);
        await go("#/new");
        await page.locator("main td a[href='#/new/asset']").waitFor();
        // The clock is not scripted.
        const links = [...forms.keys()].filter((kind) => kind !== "ClockMove").map((kind) => `#/new/${kind}`);
        // The loop runs in the page, because a round trip for each step is slow.
        const unlabelled = await page.evaluate(async (all) => {
          const found: string[] = [];
          for (const address of all) {
            const before = document.querySelector("main form");
            location.hash = address;
            while (before?.isConnected || !document.querySelector("main form"))
              await new Promise(requestAnimationFrame);
            for (const { labels, outerHTML } of document.querySelectorAll<HTMLInputElement>(
              "main :is(input, select, textarea)",
            ))
              if (!labels?.[0]?.textContent) found.push(`${address}: ${outerHTML}`);
          }
          return found;
        }, links);
        expect(unlabelled).toEqual([]);
      },
    );

    test("shows all errors, hashes a file and keeps the values for Back", async () => {
      const { page, go, press } = await signIn("vendor-b");
      await go("#/new");
      await page.getByLabel("Filter rows").fill("register a data asset");
      await follow(page, "Apply to register a data asset");
      await page.getByLabel("Security grade").fill("9");
      await page.getByLabel("Personal information").selectOption({ label: "De-identified" });
      await press("Review");
      await page.getByLabel("Name", { exact: true }).and(page.locator(":focus")).waitFor();
      expect(await page.locator(".field-error:not(:empty)").allTextContents()).toEqual([
        "Enter a value.",
        "Choose a file.",
        "Enter a whole number from 1 to 5.",
        "Choose a file.", // the salt
      ]);
      expect(await barriers(page)).toEqual([]);

      await page.getByLabel("Name", { exact: true }).fill("Trips");
      await page.getByLabel("Security grade").fill("３");
      await page.getByLabel("Data file").setInputFiles(upload("trips.csv", "a,b"));
      await page.getByLabel("Personal information").selectOption({ label: "Anonymised" });
      await press("Review");
      await page.locator(".draft .confirmation").waitFor();
      await press("Back");
      await press("Review");
      await confirm(page);
      const content = { suite: 1, salted: false, digest: createHash("sha256").update("a,b").digest("hex") };
      const { subjects } = await get("subjects?prefix=asset/&view=1");
      expect(
        subjects.map((one: { fields: { description: object } }) => one.fields.description),
      ).toContainEqual(expect.objectContaining({ title: "Trips", grade: 3, size_bytes: "3", content }));
    });

    test("creates the salt of a payout account, and asks an additional signer", async () => {
      const { page, go, press } = await signIn("merchant");
      await go("#/new/payout-account%20register?register.bank_name=ICBC&register.last_four=4711");
      await page.getByLabel("Account holder and number").fill("6222 4711");
      const [download] = await Promise.all([page.waitForEvent("download"), press("Create and download")]);
      await page.getByText("More options").click();
      await press("Add: Additional signers");
      await page.getByLabel("Additional signers 1", { exact: true }).selectOption(market.oid("bank"));
      await press("Review");
      const salt = Buffer.from(readFileSync(await download.path(), "utf8").trim(), "hex");
      await page
        .locator(".draft", { hasText: createHmac("sha256", salt).update("62224711").digest("hex") })
        .waitFor();
      await confirm(page);
      await page.locator("[data-result=requested]").waitFor();
    });

    test("takes values from a link, finds names, and edits lists", async () => {
      await expect.poll(async () => (await get("search?q=Bus")).found?.length, { timeout: waitMs }).toBe(1);
      const { page, go, press } = await signIn("provider");
      await go("#/new/transfer?transfer.right=use&transfer.price_minor=7&transfer.ppm=1");
      await page.locator(".banner", { hasText: "transfer.ppm" }).waitFor();
      await page.getByLabel("Price").waitFor();
      expect(await page.getByLabel("Right", { exact: true }).inputValue()).toBe("use");
      await page.getByLabel("Asset or product").selectOption({ label: "Not in this list…" });
      await page.getByLabel("Search by name, or enter the ID").fill("bus");
      await press(/^Bus GPS/);
      expect(await page.getByLabel("Asset or product").inputValue()).toBe(asset);
      await press("Add: Transferee");
      await page.getByLabel("Share").nth(1).fill("25");
      expect(await barriers(page)).toEqual([]);
      await press("Remove: Transferee 1");
      expect(await page.getByLabel("Share").inputValue()).toBe("25");
    });

    test("registers an encrypted key, and refuses a partly typed date", async () => {
      const { privateKey, publicKey } = generateKeyPairSync("ed25519");
      const pem = privateKey.export({
        type: "pkcs8",
        format: "pem",
        cipher: "aes-256-cbc",
        passphrase: "secret",
      });
      const key = publicKey.export({ type: "spki", format: "der" }).subarray(-32).toString("hex");
      const { page, go, press } = await signIn("buyer");
      await go("#/new/key%20add?add.usage=finance");
      await page.getByLabel("New key file").setInputFiles(upload("new.pem", pem));
      await page.getByLabel("Passphrase").fill("secret");
      await press("Unlock");
      await page.getByLabel("Passphrase").waitFor({ state: "detached" });
      await page.getByText("More options").click();
      await page.getByLabel("Valid until").pressSequentially("12");
      await press("Review");
      await page.getByText("Enter a complete date").waitFor();
      await page.getByLabel("Valid until").fill("2099-12-31");
      await press("Review");
      await confirm(page);
      expect((await get(`subjects/key/${key}`)).fields).toMatchObject({
        oid: market.oid("buyer"),
        not_after: "2100-01-01T00:00:00+08:00",
      });
    });

    test("a visitor goes from an object to its record and block, and back through the log", async () => {
      const page = await visit(`#/object/asset/${asset}`);
      await heading(page, "Bus GPS");
      await page.locator(".proof-matches").waitFor();
      await page
        .getByRole("table", { name: "Open tasks" })
        .getByText(/registrar/i)
        .first()
        .waitFor();
      await page.locator(`a[href='#/record/${entry.record}']`).click();
      await heading(page, "Registration application");
      await page.locator(".proof-matches").waitFor();
      await page
        .locator("section", { hasText: "Public effects" })
        .getByRole("link", { name: "Bus GPS" })
        .first()
        .waitFor();
      expect(await page.locator("main").innerText()).not.toMatch(/Signed by|Download receipt/);
      await page.getByText("Record executed").waitFor();
      await page.getByText("Application filed").waitFor();
      await follow(page, entry.height);
      await follow(page, "Previous block");
      await heading(page, `Block ${Number(entry.height) - 1}`);
      await page.locator(".proof-matches").waitFor();
      await follow(page, "Activity");
      await page.getByRole("searchbox", { name: "Go to block" }).fill("１");
      await page.keyboard.press("Enter");
      await heading(page, "Block 1");
      await follow(page, "Activity");
      await follow(page, "Older");
      await follow(page, "0");
      await heading(page, "Block 0");
      await page.locator(".proof-matches").waitFor();
      for (const [address, title] of [
        ["record/zz", "Record"],
        ["block/99999", "Block"],
        [`record/${"0".repeat(64)}`, "Record"],
        ["object/org/..", "Object"],
      ]) {
        await page.goto(`${market.url}/#/${address}`);
        await heading(page, `${title} not found`);
      }
    });

    test("a party sees the content, and downloads a receipt that verifies", async () => {
      const { page, go, press } = await signIn("provider");
      await go(`#/record/${entry.record.slice(0, 12)}`);
      await page.locator(".records", { hasText: "Bus GPS" }).first().waitFor();
      await page.locator(".proof-matches").waitFor();
      const [download] = await Promise.all([page.waitForEvent("download"), press("Download receipt")]);
      expect(market.run("verify", await download.path(), "--policy", "policy.txt")).toContain("Bus GPS");
    });

    test("an altered entry does not match its proof", async () => {
      const real = await get(`entries/${entry.index}`);
      const bytes = Buffer.from(real.bytes, "base64url").fill(1, 3, 4).toString("base64url");
      const refused = { outcome: 1, code: "E_FORMAT" };
      const page = await visit(`#/record/${entry.record}`);
      for (const changes of [refused, { ...refused, bytes }, { type_name: "PAYOUT" }]) {
        await page.route(`**/v1/entries/${entry.index}`, (route) =>
          route.fulfill({ json: { ...real, ...changes } }),
        );
        await page.reload();
        await page.locator(".proof-differs").waitFor();
      }
    });
  },
);
