// Times pages of the web UI in Chromium, for scripts/benchmark/pages.py.
//
// Reads {chromium, runs, pages: [{name, link, address, follow}]} as JSON, and prints the times of each page in milliseconds.
// `link` signs in. With `follow`, the page is the target of the first link at `address` that starts with it.
import { readFileSync } from "node:fs";
import { chromium } from "playwright-core";

const plan = JSON.parse(readFileSync(0, "utf8"));
const settledMs = 400;

/** Runs in the page. It is usable once it has its heading and nothing is loading or being verified. */
function watchUsable() {
  new MutationObserver(() => {
    const now = performance.now();
    const isUsable = document.querySelector("main h1") && !document.querySelector("main .loading");
    window.usableAt = isUsable ? (window.usableAt ?? now) : undefined;
  }).observe(document, { childList: true, subtree: true, attributeFilter: ["class"] });
}

/** Playwright's own waits would inject and compile a large script while the page loads. */
async function waitUntilSettled(ms) {
  while (!(performance.now() > window.usableAt + ms)) {
    if (performance.now() > 120_000) throw new Error(`${location.hash} did not load`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function loadTimes(page, url) {
  if (page.url() !== url) await page.goto(url);
  await page.reload();
  await page.evaluate(waitUntilSettled, settledMs);
  const problems = await page.locator(".problem").allInnerTexts();
  const heading = await page.locator("main h1").first().innerText();
  if (problems.length > 0 || /Sign-in required|not found/.test(heading))
    throw new Error(`${url}: ${heading} ${problems}`);
  return page.evaluate(() => window.usableAt);
}

const options = {
  locale: "en-GB",
  executablePath: plan.chromium,
  args: ["--disable-background-networking", "--disable-component-update", "--no-proxy-server"],
};
const results = {};
const taskTimes = [];
for (const { name, link, address, follow } of plan.pages) {
  // A temporary profile, because a private window does not cache compiled code.
  const browser = await chromium.launchPersistentContext("", options);
  const [page] = browser.pages();
  page.setDefaultTimeout(120_000);
  await page.addInitScript(watchUsable);
  await page.goto(link);
  await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
  let url = new URL(address, link).href;
  await loadTimes(page, url);
  if (follow) url = await page.$eval(`main a[href^='${follow}']`, (target) => target.href);
  const times = [];
  while (times.length < plan.runs) {
    times.push(await loadTimes(page, url));
    const requests = await page.evaluate(() =>
      performance.getEntriesByType("resource").map((request) => [request.name, request.duration]),
    );
    taskTimes.push(...requests.flatMap(([target, ms]) => (target.includes("/v1/tasks") ? ms : [])));
  }
  results[name] = times;
  await browser.close();
}
process.stdout.write(JSON.stringify({ ...results, "`GET /v1/tasks`": taskTimes }));
