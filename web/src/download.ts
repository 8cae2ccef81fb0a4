// Files that the browser makes out of what the page has.

import { isOrganisationCode } from "circula/internal";
import { isEmbedded } from "./browser.ts";
import { inBothLanguages } from "./language.ts";

const words = inBothLanguages(
  {
    openInBrowser:
      "This app may not save the file. Select “Open in browser” in its menu, and download again.",
  },
  { openInBrowser: "当前应用可能无法保存文件。请在右上角菜单中选择“在浏览器打开”，再重新下载。" },
);

/** RFC 4180 in UTF-8, with a byte-order mark, without which some spreadsheets take the text for another encoding. */
export function csvText(rows: readonly (readonly string[])[]): string {
  return `\ufeff${rows.map((row) => `${row.map(csvCell).join(",")}\r\n`).join("")}`;
}

// Guards formulas and keeps negative numbers, as the command does (tests/vectors/csv_cells.json).
function csvCell(text: string): string {
  const harmless = /^ *[=+\-@\t\r\n＝＋－＠]/.test(text) && !/^-\d+(\.\d+)?$/.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}

/** Spreadsheets round numbers to 15 digits, so codes and long references must not look like numbers. */
export function textCell(text: string): string {
  if (isOrganisationCode(text)) return `organisation ${text}`;
  return /^\d{16,}$/.test(text) ? `'${text}` : text;
}

export function downloadText(name: string, type: string, text: string): void {
  downloadFile(name, text, `${type};charset=utf-8`);
}

/** With the default type, a browser saves the content without ever rendering it. */
export function downloadFile(name: string, content: BlobPart, type = "application/octet-stream"): void {
  const address = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  if (isEmbedded()) alert(words().openInBrowser);
  // The browser reads the file after the click has returned.
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
