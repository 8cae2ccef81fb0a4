import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import encodeQR from "qr";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { expectRows } from "../rows.ts";
import { newPerson } from "./people.ts";
import { confirm } from "./signing.ts";

describe.skipIf(!program || !chromiumPath)(
  "the title register (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let asset: string;
    let product: string;
    let issued: string;
    const complaints: string[] = [];
    const year = new Date().getFullYear() + 2;

    const file = (name: string, text = name) => {
      const path = join(market.directory, name);
      writeFileSync(path, text);
      return path;
    };
    const signIn = (member: string) => newPerson(browser, market, member, (text) => complaints.push(text));
    const follow = (page: Page, name: string) =>
      page.getByRole("main").getByRole("link", { name, exact: true }).click();
    const submitForm = async (page: Page) => {
      await page.getByRole("button", { name: "Review" }).click();
      await confirm(page);
    };

    beforeAll(async () => {
      market = rehearse();
      browser = await startBrowser();
      const submit = (member: string, ...words: string[]) =>
        market.run("submit", ...words, "-y", "--home", join(market.directory, "homes", member));
      const register = (prefix: string, ...words: string[]) => {
        const id = new RegExp(`${prefix}-[0-9a-z]{26}`).exec(submit("provider", ...words))?.[0] ?? "";
        submit("registrar", "certify", "notice", id);
        issued = submit(
          "registrar",
          "certify",
          "issue",
          id,
          "--through",
          `${year - 1}-12-31`,
          "--holders",
          "@provider=1000000",
        );
        return id;
      };
      asset = register("as", "asset", "--title", "Roads", "--content", file("roads.csv"));
      product = register(
        "pd",
        "product",
        "--title",
        "Traffic",
        "--kind",
        "index",
        "--input",
        asset,
        "--process",
        file("process.md"),
      );
    }, slowMachineMs);
    afterEach(() => closePages(browser));
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(complaints).toEqual([]);
    }, slowMachineMs);

    test("a regulator freezes a title with and without its products, and lifts each freeze", async () => {
      const { page, go, run } = await signIn("regulator");
      for (const [from, withProducts] of [
        ["title", false],
        ["case", true],
      ] as const) {
        await go(`#/${from}/${asset}`);
        await page
          .getByRole("heading", { name: from === "title" ? "A. Property" : "Titles to this data" })
          .waitFor();
        await follow(page, "Freeze title");
        await page.getByText(/derived from this title: 1\. .* stay on sale/).waitFor();
        await page.locator("details", { hasText: "Titles built on this data" }).getByRole("link").waitFor();
        await page.getByText(/^Required\./).waitFor();
        await page.getByLabel("Also freeze derived products").setChecked(withProducts);
        await page.getByLabel("Reason").fill("Inquiry");
        await page.getByLabel("Written order").setInputFiles(file("order.pdf"));
        expect(await barriers(page)).toEqual([]);
        await submitForm(page);
        await follow(page, "View title");
        await expectRows(page, "C. Charges", [/^Freeze Frozen by .* Inquiry/]);
        await go("#/titles");
        await expectRows(page, "Titles", [
          withProducts ? /^Traffic .* Frozen$/ : /^Traffic .* Certified$/,
          /^Roads .* Frozen$/,
        ]);
        expect(/frozen/i.test(run("title", product))).toBe(withProducts);

        await go(`#/${from}/${asset}`);
        await follow(page, "Lift freeze");
        await follow(page, "Cancel");
        await follow(page, "Lift freeze");
        await page.getByLabel("Reason for lifting").fill("Inquiry closed");
        await submitForm(page);
        await follow(page, "View title");
        await page.getByText("No charges or restrictions").waitFor();
      }
      await go("#/regulatory-orders");
      await page.getByText("No active freezes").waitFor();
      await follow(page, "All regulatory orders");
      await expectRows(page, "Regulatory orders", [/^Roads .* Lifted/, /^Roads .* Lifted/]);
    });

    test("a product frozen directly and through its source has two freezes, and lifting one names the other", async () => {
      const { page, go } = await signIn("regulator");
      const submit = (...words: string[]) =>
        market.run(
          "submit",
          ...words,
          "--reason",
          "Inquiry",
          "-y",
          "--home",
          join(market.directory, "homes/regulator"),
        );
      const freeze = (...words: string[]) =>
        /ro-[0-9a-z]{26}/.exec(submit("freeze", ...words, "--document", file("order.pdf")))?.[0] ?? "";
      const [inherited, own] = [freeze(asset, "--with-products"), freeze(product)];
      await go(`#/case/${product}`);
      await expectRows(page, "Regulatory orders", [
        /^Traffic .* In force/,
        /^Roads With derived products .* Lifted/,
        /^Roads With derived products .* In force/,
      ]);
      expect(await page.locator(".key-value:visible").last().innerText()).toBe("2");
      for (const [order, warning] of [
        [own, /Traffic stays frozen by another regulatory order of .*, so its buyers remain without access/],
        [inherited, /These derived titles stay frozen .* without access:\s*Traffic/],
      ] as const) {
        await go(`#/freeze/${order}`);
        await page.getByLabel("Reason for lifting").fill("Inquiry closed");
        await page.getByRole("button", { name: "Review" }).click();
        await page.getByText(warning).waitFor();
      }
      for (const order of [own, inherited]) submit("unfreeze", order);
    });

    test("an auditor loads a real audit report, and cannot freeze", async () => {
      const { page, go, run } = await signIn("auditor");
      const output = run("audit", "--json");
      await page
        .getByLabel("Load audit report")
        .setInputFiles(file("audit.json", output.slice(output.indexOf("{"))));
      await page.getByText("No findings").waitFor();
      await go(`#/freeze/${asset}`);
      await page.getByText("Only a regulator can").waitFor();
    });

    test("a holder opens each action with the title already chosen", async () => {
      const { page, go } = await signIn("provider");
      await go("#/titles");
      await page.getByLabel("Type").selectOption("Data asset");
      await expectRows(page, "Titles", [/^Roads/]);
      await follow(page, "Roads");
      expect(await page.getByRole("main").getByRole("link", { name: "Sell" }).getAttribute("href")).toBe(
        `#/sell/${asset}`,
      );
      expect(await page.getByRole("link", { name: /objection|Freeze/ }).count()).toBe(0);
      for (const action of ["Transfer", "Grant a licence"]) {
        await follow(page, action);
        await page.locator("option:checked", { hasText: "Roads" }).waitFor({ state: "attached" });
        await page.goBack();
      }
      await page.getByRole("button", { name: "More actions" }).click();
      await page.locator("[popover] a[href*='deregister.subject']").waitFor();
      // The title does not expire within six months, and only a registrar revokes it.
      expect(await page.locator("a[href*='renew.subject'], a[href*='revoke.subject']").count()).toBe(0);
      expect(await barriers(page)).toEqual([]);
    });

    test("a certificate shows the last valid day as it was signed, and its QR code leads to the node", async () => {
      const { page, go } = await signIn("buyer");
      await go(`#/title/${product}`);
      const link = page.getByRole("link", { name: "Scan to check" });
      const modules = encodeQR(`${market.url}/${await link.getAttribute("href")}`, "raw", {
        ecc: "medium",
        border: 4,
      });
      const drawn = (await link.locator("path").getAttribute("d")) ?? "";
      expect(modules.map((row, y) => row.map((_, x) => drawn.includes(`M${x} ${y}h`)))).toEqual(modules);
      await link.click();
      await page.getByText(`valid until 31 December ${year - 1}.`).waitFor();
      expect(issued).toContain(`${year - 1}-12-31`);
    });

    test("another member finds a title by its data file and objects to it", async () => {
      const { page, go } = await signIn("buyer");
      await go("#/certificate");
      await page.getByLabel("Search by data file").setInputFiles(file("roads.csv"));
      await follow(page, "Roads");
      await follow(page, "File an objection");
      await page.getByLabel("Ground").selectOption("ownership");
      await page.getByLabel("Note").fill("We collected this data");
      await submitForm(page);
      await go(`#/title/${asset}`);
      await expectRows(page, "C. Charges", [/^Objection Filed by .*ownership/]);
    });
  },
);
