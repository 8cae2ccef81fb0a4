import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { program } from "../demo.ts";
import { newPerson, submitKeys } from "../people.ts";
import { confirm, openFromInbox } from "../signing.ts";
import { acceptOnly, defaultFills, openTask, review } from "../tasks.ts";

import { browser, complaints, demo, output } from "./fixture.ts";

/** A role has a password for the site, or else a key file for the signing app. */
async function followPrintedLink(member: string): Promise<{ page: Page; unlock(): Promise<void> }> {
  const [role] = member.split("-");
  const printed = new RegExp(`^${role}: .*(?:sign with (\\S+)|password (.+))\\)\\s+(\\S+)`, "im");
  const [, key = "", password, link = ""] = printed.exec(output) ?? [];
  expect(link).toMatch(/^http:/);
  const run = (...words: string[]) => execFileSync(program, words, { encoding: "utf8" });
  const market = { directory: demo.directory, run };
  const { page } = await newPerson(browser, market, member, (about) => complaints.push(about), {
    link: password ? link : new URL(link).hash,
  });
  const unlock = () =>
    password
      ? page.getByLabel("Password", { exact: true }).fill(password)
      : submitKeys(page, [join(demo.directory, "homes", key)]);
  return { page, unlock };
}

export default function tests(): void {
  test.each<[string, string, ((page: Page) => Promise<unknown>)?]>([
    ["provider", "answer_order", acceptOnly],
    ["vendor-b", "deliver"],
    ["exchange-a", "settle"],
    ["buyer", "accept"],
    ["registrar", "issue"],
    ["bank", "pay"],
    ["department", "answer_share", (page) => page.getByLabel("Grant the request").check()],
    [
      "regulator",
      "decide_instead",
      async (page) => {
        await page.getByLabel("Reject the objection").check();
        await page.getByLabel("Reason").fill("No evidence");
      },
    ],
  ])(
    "%s completes a task with the printed link and credential: %s",
    async (member, action, fill = defaultFills[action]) => {
      const { page, unlock } = await followPrintedLink(member);
      await openTask(page, action, /^(?!.*Blocked)/s);
      await fill?.(page);
      await review(page);
      await unlock();
      await confirm(page);
      await page.locator("[data-result=accepted]").waitFor();
    },
  );

  test.each(["assessor", "broker", "buyer", "regulator"])(
    "%s signs the draft in its inbox",
    async (member) => {
      const { page, unlock } = await followPrintedLink(member);
      await openFromInbox(page);
      await unlock();
      await confirm(page);
      // A buyer's hold then awaits its finance key.
      await page.locator(member === "buyer" ? "[data-result]" : "[data-result=accepted]").waitFor();
    },
  );
}
