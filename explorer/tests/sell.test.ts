import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nodes, status, subject } from "./answers.ts";
import { type Answers, barriers, describePages, type View } from "./browser.ts";

const provider = "91990000000000006P";
const vendor = "91990000000000007T";
const exchange = "919900000000000018";
const product = "pd-68scepcq9cetz4mkyp4rnw8w6w";
const agreement = "ag-5j6j71fxqdt3vs6gafn713xf6c";

const organisations = { [provider]: "Road Office", [vendor]: "Vendor B", [exchange]: "Harbour Exchange" };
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

function answers({ ware = certified, isAgreed = false } = {}): Answers {
  const right = subject(`right/${product}/O`, { holders: [{ oid: provider, ppm: 1_000_000 }] });
  const agreed = { product, currency: "CNY", versions: [{ from_s: "1700000000", to_s: "0" }] };
  return {
    "/v1/status": status,
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
    "/v1/whoami": { oid: provider, name: "Road Office", kinds: ["provider"], reads: "own" },
    [`/v1/related?to=org%2F${provider}&kind=right&limit=1000`]: {
      subjects: [{ ...right, id: `${product}/O` }],
    },
    [`/v1/related?to=product%2F${product}&kind=agreement&limit=1000`]: {
      subjects: isAgreed ? [subject(`agreement/${agreement}`, agreed)] : [],
    },
    [`/v1/subjects/agreement/${agreement}/1`]: subject(`agreement/${agreement}/1`, { terms }),
    "/v1/subjects": { subjects: [{ id: `${exchange}/CNY` }] },
    "/v1/search": { found: [{ kind: "org", id: vendor, name: "Vendor B" }] },
    [`/v1/subjects/product/${product}`]: subject(`product/${product}`, ware),
    ...Object.fromEntries(
      Object.entries(organisations).map(([oid, name]) => [
        `/v1/subjects/org/${oid}`,
        subject(`org/${oid}`, { profile: { name } }),
      ]),
    ),
  };
}

describePages("whoever sells", (pages) => {
  async function open(given: Answers, view: View = {}): Promise<Page> {
    const page = await pages.open("#/", given, view);
    await page.evaluate(() => sessionStorage.setItem("circula-session", "token"));
    await page.goto(`${page.url().split("#")[0]}#/sell`);
    await page.reload();
    await page.locator(".sale").waitFor();
    return page;
  }
  const says = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
  /** Of a sale for 6,000 yuan vendor-b can have 1,764 paid out, and not a fen more. */
  async function sharesSixThousand(page: Page) {
    await says(page, /You get 4,116\.00\sCNY/);
    const rows = await page.locator(".sale tbody tr").allInnerTexts();
    expect(rows.map((row) => row.split(/\s+/).at(-1))).toEqual(["120.00", "4,116.00", "1,764.00"]);
  }

  test("sees confidential terms, marked as such", async () => {
    const page = await open({
      ...answers({ isAgreed: true }),
      [`/v1/subjects/agreement/${agreement}/1`]: subject(`agreement/${agreement}/1`, {}),
      [`/v1/subjects/terms/${agreement}/1`]: subject(`terms/${agreement}/1`, { terms }),
    });
    await says(page, "These terms are confidential");
    await page.getByLabel("Price of a unit").fill("6000");
    await sharesSixThousand(page);
  });

  test("sees who gets what by the agreement in force", async () => {
    const page = await open(answers({ isAgreed: true }));
    await says(page, "An agreement on its income is in force");
    await page.getByLabel("Price of a unit").fill("6000");
    await sharesSixThousand(page);
  });

  test("says who gets what, and is told beside the field what is wrong", async () => {
    const page = await open(answers());
    const prepare = page.getByRole("button", { name: "Prepare the offer" });
    await prepare.click();
    await says(page, "Say what a unit costs");
    await says(page, "Choose the file with the terms");
    await page.getByLabel("Price of a unit").fill("0");
    await says(page, "A price is above 0");
    await page.getByLabel("Purposes").fill("Research");
    await says(page, /“Research” cannot be a purpose/);
    await page.getByLabel("Share 1, in %").fill("70");
    await says(page, /The shares come to 70\s%: 30\s% are missing/);
    expect(await barriers(page)).toEqual([]);

    await page.getByRole("button", { name: "Add an organisation" }).click();
    await page.getByLabel("Share 2, in %").fill("30");
    await page.getByLabel("Name of an organisation").fill("vendor");
    await page.getByRole("button", { name: "Vendor B" }).click();
    await page.getByLabel("Price of a unit").fill("6,000.00");
    await sharesSixThousand(page);
  });

  test.each([
    ["en", /Its certificate ended on 30\sNovember\s2026/],
    ["zh", /其登记凭证已于2026年11月30日到期/],
  ] as const)("is told on a phone that a certificate has ended: %s", async (language, text) => {
    const valid_to_s = String(Date.parse("2026-12-01T00:00:00+08:00") / 1000);
    const page = await open(answers({ ware: { ...certified, valid_to_s } }), {
      language,
      width: 390,
      dark: true,
    });
    await says(page, text);
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });
});
