// Membership and keys, in the signing app and against a real portal.
import { execSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { toHex } from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, inject, test } from "vitest";
import { checkCharacter } from "../../../sdk/js/src/values/organisation_code.ts";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { openFromMenu } from "../menu.ts";
import {
  apply,
  approve,
  chooseLicence,
  fillApplication,
  fillContact,
  firstSignIn,
  licence,
  openApplication,
  openBackup,
  passphrase,
  saveBackup,
  sendApplication,
} from "./joining.ts";
import { connectApp, newPerson, submitKeys } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { confirm, signFromInbox } from "./signing.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

const identity = `[identity]
name = "东海数据交易所"
name_en = "East Sea Data Exchange"
invitation = "欢迎加入。"
invitation_en = "Membership is free <b>this year</b>."
phone = "021-5555 0100"`;

const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");

function company(number: number, name: string) {
  const stem = `91310000MA1K0000${number}`;
  return { oid: stem + checkCharacter(stem), name, email: "li@example.com" };
}

describe.skipIf(!chromiumPath || !program)(
  "joining (needs chromium and CIRCULA_BIN)",
  { timeout: 3 * slowMachineMs },
  () => {
    let browser: Browser;
    let market: Rehearsal;
    let portal: TestPortal;
    const errors: string[] = [];

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--profile", "production");
      // The production profile has a waiting period for recoveries, but gives the portal no key.
      market.run("key", "new", "portal", "--usage", "system", "--home", path("homes", "exchange-a"));
      market.run("submit", "key", "add", "portal", "--yes", "--home", path("homes", "exchange-a"));
      portal = await startPortal(market, {
        settings: `${identity}\n[limits]\nrequests_per_minute = 60000\napplications_per_day = 100`,
      });
      browser = await startBrowser();
    }, slowMachineMs);
    afterEach(async () => {
      await closePages(browser);
      expect(errors.splice(0)).toEqual([]);
    });
    afterAll(async () => {
      await browser?.close();
      await portal?.stop();
      market?.end();
    }, slowMachineMs);

    const path = (...parts: string[]) => join(market.directory, ...parts);
    const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
    const follow = (page: Page, name: string) =>
      page.getByRole("main").getByRole("link", { name }).first().click();
    const see = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
    const go = (page: Page, address: string) => page.evaluate((hash) => location.assign(hash), address);
    const subject = async (key: string) =>
      (await (await fetch(`${market.url}/v1/subjects/${key}`, { headers: { Connection: "close" } })).json())
        .fields;
    const codeOn = async (page: Page) => (await page.getByText(/^\w{4}( \w{4}){3} ?$/).innerText()).trim();
    const member = async (name: string, options = {}) =>
      (await newPerson(browser, market, name, (error) => errors.push(error), options)).page;

    async function newPage(locale = "en-GB"): Promise<Page> {
      const context = await browser.newContext({ locale });
      context.setDefaultTimeout(waitMs);
      context.on("weberror", (fault) => errors.push(fault.error().message));
      return context.newPage();
    }

    /** A connected app, at the sign-in page unless there is an address. */
    async function openApp(address?: string, locale?: string): Promise<Page> {
      const page = await newPage(locale);
      await page.goto(inject("app"));
      await connectApp(page, market.url, path("policy.txt"));
      await page.locator("input[accept*='.pem']").waitFor({ state: "attached" });
      if (address) await go(page, address);
      return page;
    }

    async function inspect(page: Page, name: string): Promise<void> {
      await page.locator(".loading").first().waitFor({ state: "detached" });
      for (const width of [390, 1440]) {
        await page.setViewportSize({ width, height: 900 });
        await expect
          .poll(() => page.evaluate(() => document.documentElement.scrollWidth), {
            message: name,
            timeout: waitMs,
          })
          .toBeLessThanOrEqual(width);
        if (screenshots)
          await page.screenshot({ path: join(screenshots, `${name}.${width}.png`), fullPage: true });
      }
      expect(await barriers(page), name).toEqual([]);
    }

    /** Admits a company through the web UI, and returns its signed-in app. */
    async function admit(number: number, name: string) {
      const joiner = company(number, name);
      const officer = await openApp("#/join");
      const backup = await apply(officer, joiner, market.directory);
      const exchange = await member("exchange-a");
      await approve(exchange, name);
      await firstSignIn(officer);
      return { ...joiner, officer, exchange, backup };
    }

    test("a node's page offers the app, and has no form", async () => {
      const page = await newPage();
      await page.goto(`${market.url}/#/join/${market.oid("exchange-a")}`);
      await see(page, "Membership is free <b>this year</b>.");
      await see(page, portal.url);
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        follow(page, "Download circula.html"),
      ]);
      await see(page, sha256(readFileSync(await download.path())));
      expect(await page.locator("main input").count()).toBe(0);
      await inspect(page, "served");
    });

    test("a company applies in Chinese, is admitted with one signature, and registers its keys", async () => {
      const joiner = company(1, "上海港航物流有限公司");
      const page = await openApp("#/join", "zh-CN");
      const posts: string[] = [];
      page.on("request", (request) => request.method() === "POST" && posts.push(request.url()));
      await fillApplication(page, {
        ...joiner,
        oid: joiner.oid.toLowerCase().replace(/.{6}/g, "$& "),
        name: ` ${joiner.name}\u200b `,
      });
      await inspect(page, "form.zh");
      const backup = await saveBackup(page, market.directory);
      await inspect(page, "backup.zh");
      expect(posts).toEqual([]);
      await sendApplication(page);
      await inspect(page, "pending.zh");
      expect(await page.evaluate(() => ({ ...localStorage, ...sessionStorage }))).toEqual({
        "circula-connection": expect.any(String),
        "circula-connection seals": expect.stringMatching(/^[0-9a-f ]+$/),
        [`circula-application ${market.url}`]: expect.stringMatching(/^circula-keys-\w{6}\.pem$/),
      });
      const reopened = await page.context().newPage();
      await reopened.goto(page.url());
      await see(reopened, "已通过此浏览器提交申请");
      await reopened.close();

      const exchange = await member("exchange-a", { locale: "zh-CN" });
      await exchange.getByRole("link", { name: /^待办\s*1$/ }).waitFor();
      await exchange
        .locator("tr", { hasText: joiner.name })
        .getByRole("link", { name: "审核申请" })
        .waitFor();
      await openFromMenu(exchange, "applications");
      await inspect(exchange, "queue.zh");
      await follow(exchange, joiner.name);
      expect(await codeOn(exchange)).toBe(await codeOn(page));
      const [opened] = await Promise.all([
        exchange.waitForEvent("download"),
        exchange.getByText(licence.name).click(),
      ]);
      expect(readFileSync(await opened.path())).toEqual(licence.buffer);
      await inspect(exchange, "application.zh");
      await press(exchange, "批准");
      await exchange.locator(".draft").getByText(licence.name).waitFor();
      await inspect(exchange, "approval.zh");
      await confirm(exchange);
      expect(await subject(`org/${joiner.oid}`)).toMatchObject({
        kinds: ["buyer"],
        admitted_by: market.oid("exchange-a"),
        profile: {
          name: joiner.name,
          region: "31",
          industry: "G",
          licence: { digest: sha256(licence.buffer) },
        },
      });

      const later = await openApp("#/sign-in?next=%23/join", "zh-CN");
      await firstSignIn(later, backup);
      await later.locator("li", { hasText: "登记首席数据官密钥和财务密钥" }).getByText("已完成").waitFor();
      await later.getByRole("link", { name: "提交第一笔订单" }).waitFor();
      await inspect(later, "home.zh");
      await go(later, "#/settings");
      await later.getByRole("row", { name: /^财务 Li Na .* 有效/ }).waitFor();
      expect(await later.getByRole("cell", { name: basename(backup) }).count()).toBe(3);
      await inspect(later, "keys.zh");

      const home = path("joined");
      mkdirSync(home);
      copyFileSync(backup, join(home, "backup.pem"));
      const guide = readFileSync(new URL("../../../docs/guides/joining.md", import.meta.url), "utf8");
      execSync(/^umask [^`]+/m.exec(guide)?.[0] ?? "false", { cwd: home });
      writeFileSync(path("passphrase"), passphrase, { mode: 0o600 });
      const run = (...words: string[]) =>
        market.run(...words, "--home", home, "--passphrase-file", path("passphrase"));
      run(
        "context",
        "set",
        "--node",
        market.url,
        "--chain",
        toHex(market.chainId),
        "--oid",
        joiner.oid,
        "--trust",
        "../policy.txt",
      );
      const [finance = ""] = readFileSync(join(home, "keys", "finance.pub"), "utf8").split(" ");
      run("submit", "key", "revoke", finance, "--yes");
      expect((await subject(`key/${finance}`)).revoked_at_s).not.toBe("0");
    });

    test("the form names each fault, and keeps its input and keys while the portal is down", async () => {
      const joiner = company(2, "Harbour Freight Ltd");
      const page = await openApp("#/join");
      await press(page, "Continue");
      await page.locator("[aria-invalid=true]:focus").waitFor();
      for (const error of [
        "Enter the 18 characters",
        "Choose at least one role",
        "Choose the file",
        "Use at least 10",
      ])
        await see(page, error);
      await inspect(page, "errors");
      await fillApplication(page, { ...joiner, oid: joiner.oid.replace("MA1K", "MA1L") });
      await page.getByLabel("Repeat the passphrase").fill("other");
      await page
        .getByLabel("Business licence")
        .setInputFiles({ ...licence, buffer: Buffer.alloc(5 * 2 ** 20 + 1) });
      await press(page, "Continue");
      for (const error of ["has a mistyped character", "The passphrases differ", "larger than 5 MB"])
        await see(page, error);
      await fillApplication(page, { ...joiner, oid: market.oid("buyer") });
      await press(page, "Continue");
      await see(page, "already a member");

      await fillApplication(page, joiner);
      const backup = await saveBackup(page, market.directory);
      const cutOff = (from: Page) => from.route(`${portal.url}/**`, (route) => route.abort());
      await cutOff(page);
      await press(page, "Send application");
      await see(page, "The portal is unavailable");
      await page.unrouteAll();
      await sendApplication(page);

      const later = await openApp();
      await cutOff(later);
      await later.reload();
      await follow(later, "Ask for a key");
      await see(later, "Online applications are unavailable");
      await inspect(later, "offline");
      await go(later, "#/sign-in");
      await openBackup(later, backup);
      await see(later, "the portal that stores applications is unavailable");
      await later.unrouteAll();
      expect(await codeOn(later)).toBe(await codeOn(page));

      await press(later, "Withdraw");
      await press(later, "Withdraw application");
      await later.getByRole("heading", { name: "Apply to join" }).waitFor();
      await see(page, `${basename(backup)} has no application`);
    });

    test("the reviewer is warned of a duplicate and a false proof, and a refused applicant corrects its application", async () => {
      const joiner = company(3, "Tide Analytcs");
      const page = await openApp("#/join");
      await apply(page, joiner, market.directory);
      await apply(await openApp("#/join"), { ...joiner, name: "Impostor" }, market.directory);
      const exchange = await member("exchange-a");
      await exchange.route(
        /\/v1\/applications\/\w+$/,
        async (route) => {
          const response = await route.fetch();
          await route.fulfill({ response, json: { ...(await response.json()), oid: company(9, "").oid } });
        },
        { times: 1 },
      );
      await openApplication(exchange, "Impostor");
      await see(exchange, "has not proved possession");
      expect(await exchange.getByRole("button", { name: "Approve" }).count()).toBe(0);

      await openApplication(exchange, joiner.name);
      await see(exchange, "Other applications have the same credit code");
      await press(exchange, "Refuse");
      await exchange.getByLabel("Reason for the refusal").fill("The name differs\nfrom the licence.");
      await inspect(exchange, "refusing");
      await press(exchange, "Refuse application");
      await see(page, "The name differs from the licence.");
      await page.getByRole("textbox").fill("We will correct it <today>.");
      await press(page, "Send");
      await inspect(page, "refused");
      await press(page, "Correct and resend");
      await page.getByLabel("Organisation name").fill("Tide Analytics");
      await sendApplication(page);

      await openApplication(exchange, "Tide Analytics");
      await see(exchange, "We will correct it <today>.");
      await approve(exchange, "Tide Analytics");
      expect((await subject(`org/${joiner.oid}`)).profile.licence.digest).toBe(sha256(licence.buffer));
      await openApplication(exchange, "Impostor");
      await see(exchange, "A member already has this credit code");
    });

    test("a colleague gets a key, loses it and has it replaced", async () => {
      const { oid, officer, backup } = await admit(4, "Delta Shipping");
      const approveKey = async (colleague: Page) => {
        await go(officer, "#/tasks");
        await officer.locator("tr", { hasText: "Wang Wei" }).getByRole("link").first().click();
        await press(officer, "Approve");
        await press(officer, "Review");
        await see(officer, "Compare the code first");
        await officer.getByLabel(await codeOn(colleague)).check();
        await inspect(officer, "key-approval");
        await press(officer, "Review");
      };
      const colleague = await openApp();
      await follow(colleague, "Ask for a key");
      await fillContact(colleague, oid, "Wang Wei", "wang@example.com");
      await colleague.getByLabel("Key usage").selectOption("audit");
      const lost = await saveBackup(colleague, market.directory);
      await sendApplication(colleague);
      await approveKey(colleague);
      await confirm(officer);
      await press(colleague, "Sign in now");
      await colleague.getByRole("heading", { name: "Delta Shipping" }).waitFor();

      const again = await openApp();
      await follow(again, "Lost your key?");
      await fillContact(again, oid, "Wang Wei", "wang@example.com");
      await again
        .getByLabel("Lost key")
        .selectOption({ label: await again.getByRole("option", { name: "Audit" }).innerText() });
      await inspect(again, "lost");
      await saveBackup(again, market.directory);
      await sendApplication(again);
      await approveKey(again);
      await officer.locator(".records li", { hasText: "Revoke key" }).getByText("Wang Wei").waitFor();
      await inspect(officer, "replacement");
      await confirm(officer);
      const stale = await openApp();
      await openBackup(stale, lost);
      await see(stale, `${basename(lost)} has been revoked`);

      await go(officer, "#/settings");
      await officer.getByRole("row", { name: /^Audit.* Wang Wei .* Active/ }).waitFor();
      await officer.getByRole("button", { name: /^Rename: .* Finance/ }).click();
      await officer.getByLabel("Name", { exact: true }).fill("Spare <key>");
      await press(officer, "Save");
      await officer.getByRole("button", { name: /^Revoke: Spare <key>/ }).click();
      await confirm(officer);
      await press(officer, "Back");
      await officer.getByRole("row", { name: /^Finance Spare <key> .* Revoked/ }).waitFor();
      expect(await officer.getByRole("cell", { name: basename(backup) }).count()).toBe(2);
      await inspect(officer, "keys");
      await openBackup(stale, backup);
      await stale.getByRole("heading", { name: "Delta Shipping" }).waitFor();
    });

    test("a member without an officer key recovers its access after the waiting period", async () => {
      const { oid } = await admit(5, "Estuary Foods");
      const home = ["--home", path("homes", "exchange-a")];
      market.run("key", "new", "officer-2", ...home);
      copyFileSync(path("homes", "exchange-a", "keys", "officer-2.pem"), path("zhang.pem"));
      const exchange = await openApp();
      await submitKeys(exchange, [path("zhang.pem"), path("homes", "exchange-a", "keys", "officer.pem")]);
      await exchange.getByLabel("Usage of zhang.pem").selectOption("officer");
      await exchange.locator(".confirmation").waitFor();
      await inspect(exchange, "setup");
      await confirm(exchange);
      await exchange.waitForURL(({ hash }) => hash === "#/");

      const page = await openApp("#/join?for=lost");
      await page.getByLabel("The exchange must restore").check();
      await see(page, "becomes valid 72 hours later");
      await fillContact(page, oid, "Chen Jie", "chen@example.com");
      await chooseLicence(page);
      const backup = await saveBackup(page, market.directory);
      await sendApplication(page);

      await openApplication(exchange, "Chen Jie");
      await press(exchange, "Approve");
      await exchange.getByLabel(await codeOn(page)).check();
      await exchange.getByLabel("Institution that also signs").selectOption(market.oid("bank"));
      await press(exchange, "Review");
      await confirm(exchange);
      await openApplication(exchange, "Chen Jie");
      await see(exchange, "The approval awaits other signers");
      await signFromInbox(await member("bank"));

      await see(page, "Your key becomes valid on");
      await inspect(page, "waiting");
      const later = await openApp();
      await openBackup(later, backup);
      await see(later, `${basename(backup)} is not valid until`);
      market.run("clock", "advance", "--by", "4d", ...home);
      await firstSignIn(later, backup);
    });
  },
);
