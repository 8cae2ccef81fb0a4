import type { Page } from "playwright-core";
import { expect, onTestFinished, test, vi } from "vitest";
import { describePages, type Pages } from "./browser.ts";
import { idleLimit } from "./idle.ts";

const limitMs = 300;
/** Work that outlasts the limit. */
const workMs = 4 * limitMs;

/** A page without the web UI or its content policy. `/hang` never responds, and `/slow` responds after `workMs`. */
async function blankPage(pages: Pages): Promise<Page> {
  const page = await pages.open("#/design", {});
  await page.route("**/blank", (route) => route.fulfill({ contentType: "text/html", body: "<p>Ready</p>" }));
  await page.route("**/hang*", () => undefined);
  await page.route("**/slow", (route) => void setTimeout(() => route.fulfill({ body: "" }), workMs));
  await page.goto(new URL("/blank", page.url()).href);
  const { ms } = idleLimit;
  idleLimit.ms = limitMs;
  onTestFinished(() => {
    idleLimit.ms = ms;
  });
  return page;
}

describePages("the idle limit", (pages) => {
  test("fails each kind of wait, and names what was awaited", async () => {
    const page = await blankPage(pages);
    const missing = page.getByText("Missing");
    const waits: [() => Promise<unknown>, string][] = [
      [() => missing.waitFor(), "getByText('Missing').waitFor()"],
      [() => missing.fill("text"), "getByText('Missing').fill(text)"],
      [() => page.setInputFiles("input", []), "page.setInputFiles(input)"],
      [() => page.waitForEvent("download", () => true), "page.waitForEvent(download)"],
      [() => page.waitForURL(/elsewhere/), "page.waitForURL(/elsewhere/)"],
      [() => page.waitForFunction("window.isDone"), "page.waitForFunction(window.isDone)"],
      [
        () => expect.poll(() => missing.count()).not.toBe(0),
        "() => missing.count(): expected +0 not to be +0",
      ],
      [() => expect.poll(() => missing.innerText()).toBe("text"), "getByText('Missing').innerText()"],
      [() => vi.waitFor(() => JSON.parse("")), '() => JSON.parse("")'],
    ];
    for (const [wait, awaited] of waits)
      await expect(wait()).rejects.toThrow(`idle for 0.3 s while waiting for ${awaited}`);
  });

  test.each([
    ["a poll", "(function poll() { fetch('/v1/status').then(() => setTimeout(poll, 100)); })()"],
    ["a long poll", "void fetch('/hang?wait_ms=25000')"],
    ["a clock", "setInterval(() => document.body.textContent = new Date().toISOString(), 10)"],
    ["an animation", "setInterval(() => document.body.classList.toggle('lit'), 10)"],
  ])("is reached in spite of %s", async (_, script) => {
    const page = await blankPage(pages);
    await page.evaluate(script);
    await expect(page.getByText("Missing").waitFor()).rejects.toThrow("was idle");
  });

  const compute = `for (const end = Date.now() + ${workMs}; Date.now() < end; );`;
  test.each([
    ["a request is in flight", "fetch('/slow').then(finish)"],
    ["the page computes", `setTimeout(() => { ${compute} finish(); })`],
    [
      "a worker computes",
      `const code = "postMessage(0); onmessage = () => { ${compute} postMessage(0); }";
       const worker = new Worker(URL.createObjectURL(new Blob([code])));
       await new Promise((started) => worker.onmessage = started);
       worker.onmessage = finish;
       worker.postMessage(0)`,
    ],
    [
      "the content changes",
      `const timer = setInterval(() => document.body.append("."), 10);
       setTimeout(() => { clearInterval(timer); finish(); }, ${workMs})`,
    ],
  ])("is not reached while %s", async (_, script) => {
    const page = await blankPage(pages);
    await page.evaluate(
      `(async () => { const finish = () => window.finishedAt = Date.now(); ${script}; })()`,
    );
    const missing = page.getByText("Missing");
    const failureTime = async (wait: Promise<void>) => {
      await expect(wait).rejects.toThrow("was idle");
      return Date.now();
    };
    const failedAt = await Promise.all(
      [missing.waitFor(), expect.poll(() => missing.count()).toBe(1)].map(failureTime),
    );
    expect(Math.min(...failedAt)).toBeGreaterThanOrEqual(await page.evaluate<number>("window.finishedAt"));
  });
});
