// The signing steps, in either language.
import type { Page } from "playwright-core";

/** Confirms the review, and waits until the records are accepted or sent for signature. Throws on a refusal. */
export async function confirm(page: Page): Promise<void> {
  const button = page.locator(".draft .confirmation .primary");
  await button.or(page.locator(".draft :is(.refusal, .problem)")).first().waitFor();
  const draft = await page.waitForSelector(".draft");
  if (await draft.$(".refusal, .problem")) throw new Error(await draft.innerText());
  await button.click();
  // A page may replace the result with its own next step.
  await page.waitForFunction(
    (root) =>
      !root.isConnected ||
      root.querySelector("[data-result=accepted], [data-result=requested], .refusal, .problem"),
    draft,
  );
  if (await draft.$(".refusal, .problem")) throw new Error(await draft.innerText());
}

/** Opens the last request to sign in the queue, or the last whose row contains `text`. */
export async function openFromInbox(page: Page, text: string | RegExp = ""): Promise<void> {
  await page.evaluate(() => {
    location.hash = "#/inbox";
  });
  const table = page.getByRole("table", { name: /^(Tasks, oldest first|待办事项（等待最久的在前）)$/ });
  await table.locator("tr", { hasText: text }).locator("a[href^='#/inbox/']").last().click();
}

export async function signFromInbox(page: Page, text?: string | RegExp): Promise<void> {
  await openFromInbox(page, text);
  await confirm(page);
}
