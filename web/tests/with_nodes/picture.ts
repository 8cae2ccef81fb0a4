// The manual's screenshots. scripts/screenshots runs the tests that take them.
import { join } from "node:path";
import type { Page } from "playwright-core";

const { CIRCULA_PICTURES: directory } = process.env;

export interface Frame {
  /** The selector of the element to show. */
  readonly part?: string;
  /** Of the browser's window. */
  readonly width?: number;
  /** Longer content is cut off: at its end, or with `showsEnd` at its start. */
  readonly height?: number;
  readonly showsEnd?: boolean;
}

/** If CIRCULA_PICTURES names a directory, saves NAME.png there, or NAME.zh.png of a Chinese page. */
export async function picture(page: Page, name: string, frame: Frame = {}): Promise<void> {
  if (!directory) return;
  const { part = "main", width = 1280, height = 800, showsEnd = false } = frame;
  const size = page.viewportSize();
  await page.setViewportSize({ width, height });
  await page.mouse.move(0, 0);
  await page.locator(".loading, .proof-checking").first().waitFor({ state: "detached" });
  const { left, right, top, bottom } = await page.locator(part).evaluate((element) => {
    scrollTo(0, 0);
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const ends = [...element.children].map((child) => child.getBoundingClientRect().bottom + 24);
    // The first column of pixels can be the menu's border.
    return { left: left + 1, right, top, bottom: Math.min(Math.max(...ends), bottom) };
  });
  const shown = Math.min(bottom - top, height);
  const clip = { x: left, y: showsEnd ? bottom - shown : top, width: right - left, height: shown };
  const ending = (await page.locator("html").getAttribute("lang")) === "zh-CN" ? "zh.png" : "png";
  const path = join(directory, `${name}.${ending}`);
  await page.screenshot({ path, clip, fullPage: true, animations: "disabled" });
  if (size) await page.setViewportSize(size);
}
