import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nodes, status, subject } from "./answers.ts";
import { type Answers, barriers, describePages, type View, waitMs } from "./browser.ts";
import { addPayee } from "./with_nodes/selling.ts";

const provider = "91990000000000006P";
const vendor = "91990000000000007T";
const exchange = "919900000000000018";
const product = "pd-68scepcq9cetz4mkyp4rnw8w6w";
const agreement = "ag-5j6j71fxqdt3vs6gafn713xf6c";

const organisations = { [provider]: "Road Office", [vendor]: "Vendor B", [exchange]: "Harbour Exchange" };
const members = Object.entries(organisations).map(([oid, name]) =>
  subject(`org/${oid}`, { profile: { name }, status: "active" }),
);
const certified = {
  title: "Traffic index",
  status: "certified",
  versions: 1,
  valid_to_s: String(Date.parse("2029-01-05T00:00:00+08:00") / 1000),
};

/** Of docs/guides/trading.md: 2 % to the exchange, the rest to the provider and vendor-b, 7 to 3. */
const terms = {
  rounding: "largest_remainder",
  steps: [
    { percent: { payee: exchange, base: "gross", rate_ppm: 20_000 } },
    {
      split: {
        payees: [
          { party: provider, share_ppm: 700_000 },
          { party: vendor, share_ppm: 300_000 },
        ],
      },
    },
  ],
};

function answers({ title = certified, isAgreed = false, from_s = "1700000000" } = {}): Answers {
  const right = subject(`right/${product}/O`, { holders: [{ oid: provider, ppm: 1_000_000 }] });
  const agreed = { product, currency: "CNY", versions: [{ from_s, to_s: "0" }] };
  return {
    "/v1/status": { ...status, rules: { in_force: 2 } },
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
    "/v1/whoami": { oid: provider, name: "Road Office", kinds: ["provider"], reads: "own" },
    "/v1/related": { subjects: [] },
    [`/v1/subjects/right/${product}/O`]: right,
    [`/v1/related?to=product%2F${product}&kind=agreement&limit=1000`]: {
      subjects: isAgreed ? [subject(`agreement/${agreement}`, agreed)] : [],
    },
    [`/v1/subjects/agreement/${agreement}/1`]: subject(`agreement/${agreement}/1`, { terms }),
    "/v1/subjects": (query: URLSearchParams) => ({
      subjects: query.get("prefix") === "org/" ? members : [{ id: `${exchange}/CNY` }],
    }),
    [`/v1/subjects/product/${product}`]: subject(`product/${product}`, title),
    ...Object.fromEntries(members.map((member) => [`/v1/subjects/org/${member.id}`, member])),
  };
}

describePages("selling", (pages) => {
  const open = (given: Answers, view: View = {}, address = `#/sell?product=${product}`) =>
    pages.open(`#/sign-in/token?next=${encodeURIComponent(address)}`, given, view);
  const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
  const review = (page: Page) => page.getByRole("button", { name: "Review" }).click();
  async function previewSixThousand(page: Page) {
    await page.getByLabel(/^(Price per unit|Sample price)$/).fill("6,000.00");
    await expect
      .poll(() => page.locator(".split-preview strong").allInnerTexts(), { timeout: waitMs })
      .toEqual(["120.00", "4,116.00", "1,764.00"].map((amount) => `${amount}\u00a0CNY`));
  }

  test("previews confidential terms, marked as such", async () => {
    const page = await open({
      ...answers({ isAgreed: true }),
      [`/v1/subjects/agreement/${agreement}/1`]: subject(`agreement/${agreement}/1`, {}),
      [`/v1/subjects/terms/${agreement}/1`]: subject(`terms/${agreement}/1`, { terms }),
    });
    await shows(page, "Split of one sale (confidential)");
    await previewSixThousand(page);
  });

  test("validates a listing, and previews it with the agreement in force", async () => {
    const page = await open(answers({ isAgreed: true }));
    await review(page);
    await shows(page, "Enter a value.");
    await shows(page, "Choose a file.");
    await page.getByLabel("Price per unit").fill("0");
    const purpose = page.getByLabel("Permitted purposes 1", { exact: true });
    await page.locator("details", { has: purpose }).locator("summary").first().click();
    await purpose.selectOption("Not in this list…");
    await page.getByLabel("Enter a code").fill("Research");
    await review(page);
    await shows(page, "Enter a value above 0.");
    await shows(page, "such as traffic-planning");
    await previewSixThousand(page);
  });

  test("validates a split, and previews it as it is typed", async () => {
    const page = await open(answers());
    await page.getByLabel("Share", { exact: true }).fill("70");
    await review(page);
    await shows(page, /The shares total 70\s?%/);
    await shows(page, "the shares total 100%");
    expect(await barriers(page)).toEqual([]);
    await addPayee(page, vendor, 30);
    expect(await page.getByLabel("Exchange fee").inputValue()).toBe("0");
    await page.getByLabel("Exchange fee").fill("2");
    await previewSixThousand(page);
  });

  test("applies the fee that the node announces, and does not ask for one", async () => {
    const given = answers();
    const fees = [{ exchange, rate_ppm: 20_000 }];
    const page = await open({ ...given, "/v1/status": { ...Object(given["/v1/status"]), fees } });
    await shows(page, /The exchange receives its fee of 2\s?% from each sale/);
    expect(await page.getByLabel("Exchange fee").count()).toBe(0);
    await page.getByLabel("Share", { exact: true }).fill("70");
    await addPayee(page, vendor, 30);
    await previewSixThousand(page);
  });

  test("states the chain's waiting periods before anything is entered", async () => {
    const given = {
      ...answers(),
      "/v1/subjects/config/parameters": subject("config/parameters", { notice_working_days: 7 }),
      "/v1/subjects/config/title_terms": subject("config/title_terms", { examine_working_days: 15 }),
    };
    const page = await open(given, { width: 390 }, "#/sell");
    await shows(page, /and 15 to examine it\. Public notice then takes 7 working days/);
    await page.getByRole("button", { name: "Next" }).waitFor();
    expect(await page.getByText("Get a compliance assessment").count()).toBe(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });

  test("waits for an agreement that starts later", async () => {
    const from_s = String(Date.parse("2027-06-01T00:00:00+08:00") / 1000);
    await shows(await open(answers({ isAgreed: true, from_s })), /takes effect on 1\sJune\s2027/);
  });

  test("reads the next step only for the products that it shows", async () => {
    const subjects = Array.from({ length: 41 }, (_, index) => ({
      id: `pd-${index}`,
      fields: certified,
      rights: [{ id: `pd-${index}/O` }],
    }));
    const asked: string[][] = [];
    const scheduled = { fields: { product: "pd-2", versions: [{ from_s: "9999999999" }] } };
    const page = await open(
      {
        ...answers(),
        [`/v1/titles?holder=${provider}&kind=product&limit=41`]: { subjects, next: "/v1/titles?cursor=1" },
        "/v1/related": (query: URLSearchParams) => {
          if (query.get("kind") !== "agreement") return { subjects: [] };
          asked.push(query.get("to")?.split(",") ?? []);
          return { subjects: [scheduled] };
        },
      },
      {},
      "#/products",
    );
    await shows(page, "takes effect");
    expect(await page.locator("tr", { hasText: "takes effect" }).count()).toBe(1);
    expect(asked.map((ids) => ids.length)).toEqual([20]);
  });

  test.each([
    ["en", /Its certificate expired on 30\sNovember\s2026/],
    ["zh", /其登记凭证已于2026年11月30日到期/],
  ] as const)("reports an expired certificate on a phone: %s", async (language, text) => {
    const valid_to_s = String(Date.parse("2026-12-01T00:00:00+08:00") / 1000);
    const page = await open(answers({ title: { ...certified, valid_to_s } }), {
      language,
      width: 390,
      dark: true,
    });
    await shows(page, text);
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });
});
