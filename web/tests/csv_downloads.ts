import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";

/** The headings of 0.2.0, by locale and file. Statements are omitted: they must equal the command's CSV. */
export const releasedHeadings: Record<string, Record<string, string[]>> = JSON.parse(
  readFileSync(new URL("recorded/csv_headings.json", import.meta.url), "utf8"),
);

/** The heading row of each CSV download on the page, by file name without ids and dates. No file is saved. */
export function csvHeadingsOn(page: Page): Promise<(readonly [file: string, headings: string])[]> {
  return page.evaluate(async () => {
    const blobs: Blob[] = [];
    const names: string[] = [];
    const { createObjectURL } = URL;
    const { click } = HTMLAnchorElement.prototype;
    URL.createObjectURL = (blob) => String(blobs.push(blob as Blob));
    HTMLAnchorElement.prototype.click = function () {
      names.push(this.download.replace(/\.csv$/, "").replace(/-(as-|pd-)?\w*\d[\w.]*/g, ""));
    };
    for (const button of document.querySelectorAll<HTMLElement>("figure button")) {
      if (button.textContent.includes("CSV")) button.click();
    }
    URL.createObjectURL = createObjectURL;
    HTMLAnchorElement.prototype.click = click;
    const texts = await Promise.all(blobs.map((blob) => blob.text()));
    return texts.map(
      (text, at) => [names[at] ?? "", text.replace(/\r\n.*/s, "").replace(/,\d{4}/g, "")] as const,
    );
  });
}
