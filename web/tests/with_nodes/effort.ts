// Counts a user's actions in a browser profile.
import type { BrowserContext, Page } from "playwright-core";

/** A signature is a click, but is counted only as a signature. Pressing Enter counts as a click. */
export type Effort = Record<"clicks" | "fields" | "files" | "signatures", number>;

/** Runs in the page. */
function listen(): void {
  const { countAction } = globalThis as unknown as { countAction(kind: keyof Effort): void };
  const on = (type: string, listener: (target: Element, event: Event) => unknown) =>
    addEventListener(type, (event) => listener(event.target as Element, event), true);
  on("click", (target, { isTrusted }) => {
    if (isTrusted && target.closest("a, button, summary"))
      countAction(target.closest(".confirmation .primary") ? "signatures" : "clicks");
  });
  on("input", (target) => countAction(target.matches("[type=file]") ? "files" : "fields"));
}

export async function measureEffort(context: BrowserContext): Promise<Effort> {
  const effort: Effort = { clicks: 0, fields: 0, files: 0, signatures: 0 };
  await context.exposeFunction("countAction", (kind: keyof Effort) => {
    effort[kind] += 1;
  });
  await context.addInitScript(listen);
  return effort;
}

/** Counts from now on in a page that is already open, and keeps its unlocked keys. */
export async function measureFromNow(page: Page): Promise<Effort> {
  const effort = await measureEffort(page.context());
  await page.evaluate(listen);
  return effort;
}
