// Takes pictures of pages as people see them: three widths, light and dark, English and Chinese.
//
//   node explorer/scripts/look.mjs http://127.0.0.1:5173 DIR '#/nodes' '#/title/as-7k2m…'
//
// CIRCULA_SESSION is the token of a session, for pages that not everybody may read.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";

const [origin, folder, ...addresses] = process.argv.slice(2);
const { PATH = "", CIRCULA_SESSION: token } = process.env;
if (!origin || !folder) throw new Error("usage: look.mjs ORIGIN DIR ADDRESS…");
mkdirSync(folder, { recursive: true });

const views = [
  { width: 1440, language: "en", dark: false },
  { width: 1440, language: "zh", dark: true },
  { width: 820, language: "zh", dark: false },
  { width: 820, language: "en", dark: true },
  { width: 390, language: "en", dark: false },
  { width: 390, language: "zh", dark: true },
];

const browser = await chromium.launch({ executablePath: onPath("chromium") });
for (const { width, language, dark } of views) {
  const context = await browser.newContext({
    viewport: { width, height: 900 },
    locale: language === "zh" ? "zh-CN" : "en-GB",
    colorScheme: dark ? "dark" : "light",
  });
  if (token) await context.addInitScript((value) => localStorage.setItem("circula-session", value), token);
  for (const address of addresses) {
    const page = await context.newPage();
    await page.goto(`${origin}/${address}`);
    await page.locator("main h1").first().waitFor();
    await page.waitForLoadState("networkidle");
    const name = address.replace(/[^\w-]+/g, "_").replace(/^_|_$/g, "") || "first";
    await page.screenshot({
      path: join(folder, `${name}-${width}-${language}-${dark ? "dark" : "light"}.png`),
      fullPage: true,
    });
    await page.close();
  }
  await context.close();
}
await browser.close();

function onPath(program) {
  const { accessSync } = process.getBuiltinModule("node:fs");
  for (const place of PATH.split(":")) {
    const path = join(place, program);
    try {
      accessSync(path);
      return path;
    } catch {}
  }
  throw new Error(`No ${program} on PATH`);
}
