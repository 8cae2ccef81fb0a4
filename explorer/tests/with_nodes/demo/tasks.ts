import { execFileSync } from "node:child_process";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { program } from "../demo.ts";
import { newPerson } from "../people.ts";

import { browser, complaints, demo, output } from "./fixture.ts";

export default function tests(): void {
  const noInput = async () => {};
  const enter = (label: string | RegExp, text: string) => (page: Page) => page.getByLabel(label).fill(text);
  const invoice = { name: "invoice.txt", mimeType: "text/plain", buffer: Buffer.from("invoice") };

  test.each<[string, string, (page: Page) => Promise<void>]>([
    ["provider", "Accept or reject the order", noInput],
    ["vendor-b", "Deliver", noInput],
    ["exchange-a", "Settle the sale", (page) => page.getByLabel("Invoice").setInputFiles(invoice)],
    ["buyer", "Accept or reject the delivery", noInput],
    ["registrar", "Issue the certificate", enter("Valid until", "2025-07-31")],
    ["bank", "Pay out the money", enter(/reference/, "T-1")],
    ["regulator", "Decide on the overdue objection", enter("Reason", "No evidence")],
  ])("%s completes a task with the printed link and key: %s", async (member, task, fill) => {
    const [, key, link] = new RegExp(`${member}/keys/(\\w+)\\.pem\\)\\s+(\\S+)`).exec(output) ?? [];
    expect(link).toMatch(/^http:/);
    const run = (...words: string[]) => execFileSync(program, words, { encoding: "utf8" });
    const market = { directory: demo.directory, run };
    const person = await newPerson(browser, market, member, (about) => complaints.push(about), { link });
    await person.take(task, () => fill(person.page));
    await person.sign(key);
    await person.send();
  });
}
