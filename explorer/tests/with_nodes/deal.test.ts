// A deal from the listing to the payout, by four people in four browsers, on a ledger of its own.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson, type Person } from "./people.ts";

/** A folder for the picture of the manual. */
const { CIRCULA_PICTURES: pictures } = process.env;

describe.skipIf(!program || !chromiumPath)(
  "a deal in four browsers (needs chromium, and CIRCULA_BIN names a program)",
  // A step that waits in vain says so itself before that.
  { timeout: 2 * slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    const complaints: string[] = [];

    beforeAll(async () => {
      market = rehearse();
      browser = await startBrowser();
    }, slowMachineMs);
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(complaints).toEqual([]);
    }, slowMachineMs);

    function file(name: string): string {
      const path = join(market.directory, name);
      writeFileSync(path, `${name}\n`);
      return path;
    }
    const idIn = (said: string, kind: string) => new RegExp(`${kind}-[0-9a-z]{26}`).exec(said)?.[0] ?? "";

    /** What there is before anybody sells: a product with a certificate. */
    function makeProduct(title: string): void {
      const submit = (member: string, ...words: string[]) =>
        market.run("submit", ...words, "-y", "--home", join(market.directory, "homes", member));
      const certify = (id: string) => {
        const holders = ["--valid-to", "2030-12-31", "--holders", "@provider=1000000"];
        submit("registrar", "certify", "notice", id);
        submit("registrar", "certify", "issue", id, ...holders);
        return id;
      };
      const asset = idIn(
        submit("provider", "asset", "--title", "Roads", "--content", file("roads.csv")),
        "as",
      );
      const content = ["--kind", "index", "--input", certify(asset), "--process", file("process.md")];
      certify(idIn(submit("provider", "product", "--title", title, ...content), "pd"));
    }

    /** Where keys belong that count: in the page from the program, without a connection. */
    async function signOnDisk(draft: string, member: string): Promise<string> {
      const verifier = join(market.directory, "verify.html");
      market.run("verify", "--page", "-o", verifier);
      const context = await browser.newContext({ locale: "en-GB", offline: true });
      const page = await context.newPage();
      page.setDefaultTimeout(waitMs);
      await page.goto(pathToFileURL(verifier).href);
      await page.setInputFiles("input[type=file]", draft);
      await page.getByRole("heading", { name: /You are asked to sign an order/ }).waitFor();
      const key = join(market.directory, "homes", member, "keys/cdo.pem");
      await page.getByLabel("Choose your key file").setInputFiles(key);
      await page.getByRole("button", { name: "Sign", exact: true }).click();
      const saving = page.waitForEvent("download");
      await page.getByRole("button", { name: "Save the signed draft" }).click();
      return (await saving).path();
    }

    test("goes from the listing to the payout", async () => {
      makeProduct("Traffic index");
      const [seller, buyer, exchange, bank] = (await Promise.all(
        ["provider", "buyer", "exchange-a", "bank"].map((member) =>
          newPerson(browser, market, member, (about) => complaints.push(about)),
        ),
      )) as [Person, Person, Person, Person];

      await seller.go("#/sell");
      await seller.page.getByLabel("Price of a unit").fill("10000");
      await seller.page.getByText(/You get 9,800\.00\sCNY/).waitFor();
      await seller.page.getByLabel("Purposes").fill("traffic-planning");
      await seller.page.getByText("choose a file").setInputFiles(file("offer.txt"));
      await seller.page.getByText("offer.txt").waitFor();
      if (pictures) {
        await seller.page.evaluate(() => scrollTo(0, 0));
        await seller.page.screenshot({ path: join(pictures, "sell.png") });
      }
      await seller.press("Prepare the offer");
      await seller.sign();
      await exchange.go("#/draft");
      await exchange.receive(await seller.save());
      await exchange.sign();
      await exchange.send();

      await buyer.page.getByRole("searchbox").fill("traffic");
      await buyer.press("Search");
      await buyer.page.getByRole("link", { name: "Traffic index" }).first().locator("bdi").click();
      await buyer.page.getByRole("link", { name: "Order it" }).click();
      await buyer.press("Order");
      await buyer.receive(await signOnDisk(await buyer.save(), "buyer"));
      await buyer.send();

      await seller.take("Accept or reject the order");
      await seller.sign();
      await seller.send();
      await seller.take("Sign the contract", async () => {
        await seller.page.getByLabel("To be delivered by").fill("2088-06-01");
        await seller.page.getByLabel("The licence ends on").fill("2090-01-01");
        await seller.page.getByLabel("Text of the contract").setInputFiles(file("contract.txt"));
      });
      await seller.sign();
      await buyer.go("#/draft");
      await buyer.receive(await seller.save());
      await buyer.sign();
      await exchange.press("Begin with a new draft");
      await exchange.receive(await buyer.save());
      await exchange.sign();
      await exchange.send();

      // Money from outside begins with the bank's own books, which no page has.
      const deposit = ["--exchange", "@exchange-a", "--amount", "10000.00", "--reference", "T-1"];
      bank.run("submit", "funds-in", "@buyer", ...deposit, "--value-date", "2020-01-01", "-y");
      await buyer.take("Put the money on hold");
      const deal = await buyer.page.locator("a[href^='#/deal/']").first().getAttribute("href");
      await buyer.sign("finance");
      await buyer.send();

      await seller.take("Deliver");
      await seller.sign();
      await seller.send();
      await seller.take("Finish the delivery", () =>
        seller.page.getByLabel("What was delivered").setInputFiles(file("index.csv")),
      );
      await seller.sign();
      await seller.send();
      await buyer.take("Accept or reject the delivery");
      await buyer.sign();
      await buyer.send();
      await exchange.take("Settle the sale", () =>
        exchange.page.getByLabel("Invoice").setInputFiles(file("invoice.txt")),
      );
      await exchange.sign("finance");
      await exchange.send();

      await seller.go("#/income");
      await seller.page.getByRole("link", { name: "Order a payout" }).click();
      await seller.page.getByLabel("To your bank account").fill("account 7");
      await seller.press("Order the payout");
      await seller.sign("finance");
      await seller.send();
      await bank.take("Pay out the money", () => bank.page.getByLabel(/reference/).fill("T-2"));
      await bank.sign("finance");
      await bank.send();

      await buyer.go(deal ?? "");
      await buyer.page.getByText(/10,000\.00\sCNY were settled/).waitFor();
      await seller.go("#/income");
      await seller.page.getByRole("heading", { level: 1, name: /9,800\.00/ }).waitFor();
      for (const { page } of [seller, buyer, exchange, bank]) expect(await barriers(page)).toEqual([]);
    });
  },
);
