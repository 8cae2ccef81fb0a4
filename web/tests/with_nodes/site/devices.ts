// Customers' phones: each is a Chromium process with a profile on disk.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { type BrowserContext, chromium, type Page } from "playwright-core";
import { afterAll, afterEach, expect, inject } from "vitest";
import { barriers, chromiumPath, offlineOptions, slowMachineMs, waitMs } from "../../browser.ts";
import { failWhenIdle } from "../../idle.ts";
import { presetConnection } from "../people.ts";
import { site } from "./deployment.ts";
import { takeLeaks, watchSecrets } from "./secrets.ts";

const { CIRCULA_SCREENSHOTS: screenshots, CIRCULA_LOCALE: locale = "zh-CN" } = process.env;
const phone = { width: 390, height: 844 };
const open = new Map<string, BrowserContext>();
const errors: string[] = [];

/** Starts or restarts the browser with this profile. Ignoring all certificate errors would disable its cache. */
export async function startDevice(profile: string, options: { locale?: string; userAgent?: string } = {}) {
  await open.get(profile)?.close();
  const context = await chromium.launchPersistentContext(join(site.directory, "profiles", profile), {
    executablePath: chromiumPath ?? "",
    args: [...offlineOptions, site.trust],
    viewport: phone,
    locale,
    ...options,
  });
  open.set(profile, context);
  if (site.aheadMs) await context.clock.setSystemTime(Date.now() + site.aheadMs);
  failWhenIdle(context, waitMs);
  context.setDefaultTimeout(waitMs);
  context.on("weberror", (fault) => errors.push(`${profile}: ${fault.error().stack}`));
  await watchSecrets(context);
  return context.newPage();
}

/** Opens the signing app's sign-in page. */
export async function startApp(profile: string, app = inject("app")): Promise<Page> {
  const page = await startDevice(profile);
  await presetConnection(page, join(site.directory, "policy.txt"), site.node, [site.url]);
  await page.goto(`${app}#/sign-in`);
  return page;
}

/** Fails a test on an uncaught error or a faulty screen, and its group on a leaked secret. */
export function useDevices(): void {
  afterEach(async ({ task }) => {
    if (task.result?.state === "fail")
      for (const page of [...open.values()].flatMap((context) => context.pages()))
        process.stderr.write(
          `${page.url()}\n${await page.locator("main").allInnerTexts()}\n${await page.locator("main details").allTextContents()}\n`,
        );
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    for (const context of open.values()) await context.close();
    const leaks = takeLeaks();
    rmSync(join(site.directory, "profiles"), { recursive: true, force: true });
    expect(leaks).toEqual([]);
  }, slowMachineMs);
}

const inspected = new Set<string>();

/** Checks a screen's accessibility and width, once in each language. */
export async function inspect(page: Page, screen: string): Promise<void> {
  const name = `site-${screen}.${await page.locator("html").getAttribute("lang")}`;
  if (inspected.has(name)) return;
  inspected.add(name);
  if (screenshots)
    for (const size of [{ width: 1366, height: 768 }, phone]) {
      await page.setViewportSize(size);
      await page.screenshot({ path: join(screenshots, `${name}.${size.width}.png`), fullPage: true });
    }
  for (const barrier of await barriers(page)) errors.push(`${name}: ${barrier}`);
  if ((await page.evaluate(() => document.documentElement.scrollWidth)) > phone.width)
    errors.push(`${name} is too wide`);
}
