import { expect, test } from "vitest";
import { status } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";

const firstPage = "/v1/subjects?prefix=asset/&view=1&limit=1000";
const secondPage = "/v1/subjects?prefix=asset/&after=1";
const asset = (digit: string, title: string) => ({
  id: `as-${digit.repeat(26)}`,
  fields: { title, status: "applied" },
});
const answers = {
  "/v1/status": status,
  "/v1/clock": { ledger_time_ms: "0" },
  "/v1/subjects": { subjects: [] },
  [firstPage]: { subjects: [asset("1", "Bus positions")], next: secondPage },
  [secondPage]: { subjects: [asset("2", "Ferry times")] },
};

describePages("the title register", (pages) => {
  test("shows the first rows of a long list at once, and offers the download only when it is complete", async () => {
    const page = await pages.open("#/certificate", answers);
    let release = () => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    await page.route(/after=1/, (route) => released.then(() => route.continue()));
    await page.evaluate(() => location.assign("#/titles"));
    const notice = page.getByText("Only part of this list has loaded so far.");
    const download = page.getByRole("button", { name: "Download CSV" });
    const names = page.locator("tbody td:first-child");

    await notice.waitFor();
    expect(await names.allInnerTexts()).toEqual(["Bus positions"]);
    expect(await download.count()).toBe(0);
    expect(await barriers(page)).toEqual([]);

    release();
    await download.waitFor();
    expect(await names.allInnerTexts()).toEqual(["Bus positions", "Ferry times"]);
    expect(await page.locator("main .banner").count()).toBe(0);
  });

  test("requests a short list once", async () => {
    let requests = 0;
    const onlyPage = () => {
      requests += 1;
      return answers[secondPage];
    };
    const page = await pages.open("#/titles", { ...answers, [firstPage]: onlyPage });
    await page.getByRole("button", { name: "Download CSV" }).waitFor();
    expect(requests).toBe(1);
  });
});
