// Navigation through a member's menu, in either language.
import type { Page } from "playwright-core";
import { type Link, ledgerLinks, sections } from "../src/navigation.ts";

/** Opens the page's section unless it is open, and then the page. On a phone, the caller opens the menu first. */
export async function openFromMenu(page: Page, link: Link): Promise<void> {
  const menu = page.locator(".member .menu");
  await menu.waitFor();
  if (ledgerLinks.some((one) => one === link)) return page.locator(`footer a[href='#/${link}']`).click();
  const target = menu.locator(`a[href='#/${link}']`).last();
  if ((await target.count()) === 0) {
    const siblings = sections.flatMap(({ links }) => (links.some((one) => one === link) ? links : []));
    await menu
      .locator(siblings.map((one) => `a[href='#/${one}']`).join())
      .first()
      .click();
  }
  await target.click();
}
