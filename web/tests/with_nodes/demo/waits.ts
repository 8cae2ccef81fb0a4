// Every row of To do has a screen, and the pages have the figures of the commands.
import { expect, test } from "vitest";
import type { TaskSubject } from "../../../src/ledger/deal/next.ts";
import { openPage } from "../tasks.ts";
import { demo, signIn, watchLoading } from "./fixture.ts";

const traders = ["buyer", "provider", "vendor-b", "merchant", "broker"];
const roles = [
  ...traders,
  "exchange-a",
  "registrar",
  "bank",
  "regulator",
  "arbitrator",
  "assessor",
  "department",
];

const json = (member: string, ...words: string[]) => JSON.parse(demo.run(member, ...words, "--json"));

async function open(member: string) {
  const page = await signIn(member, "en-GB", "tasks");
  const loaded = watchLoading(page);
  return { page, show: (address: string) => openPage(page, address).then(loaded) };
}

export default function tests(): void {
  test.each(roles)("%s opens the first row of each queue", async (member) => {
    const { page, show } = await open(member);
    await show("#/tasks");
    const queues = await page
      .locator(".filter-bar option")
      .evaluateAll((all) => all.map((option) => option.getAttribute("value") ?? ""));
    const addresses = new Set<string>();
    for (const queue of queues.length > 0 ? queues : [""]) {
      await show(`#/tasks?action=${queue}`);
      for (const table of await page.locator("main table").all())
        addresses.add((await table.locator("tbody td:first-child a").first().getAttribute("href")) ?? "");
    }
    for (const address of addresses) {
      await show(address);
      expect(await page.locator("main").innerText(), address).not.toMatch(
        /not found|no form|Access denied|\bppm\b|\d{4}-\d\d-\d\dT|\/v1\//i,
      );
      expect(await page.locator("main .problem").count(), address).toBe(0);
      if (traders.includes(member)) expect(page.url(), address).not.toContain("#/new");
    }
  });

  test.each(roles)("the overdue tasks and the waits of %s are those of the command", async (member) => {
    const { page, show } = await open(member);
    const subjects: TaskSubject<object>[] = json(member, "tasks").subjects;
    const tasks = subjects.flatMap(({ tasks }) => tasks);
    await show("#/tasks");
    const overdue = tasks.filter(({ overdue, optional, upcoming }) => overdue && !optional && !upcoming);
    expect(await page.locator(".key-value").nth(1).innerText()).toBe(String(overdue.length));

    const [, awaited = ""] = demo.run(member, "tasks").split("Waiting for others");
    const listed = awaited.match(/^ {2}(?!ap-)\w\w-/gm) ?? [];
    await show("#/tasks?view=waiting");
    const rows = await page
      .locator("main table")
      .first()
      .locator("td:first-child a:not([href^='#/inbox'], [href^='#/messages'])")
      .count();
    expect(rows).toBeGreaterThanOrEqual(Math.min(listed.length, 15));
  });

  test.each(["buyer", "provider", "vendor-b", "merchant"])(
    "the deals of %s have the command's amounts",
    async (member) => {
      const { page, show } = await open(member);
      await show("#/orders");
      const rows = await page
        .locator("main tbody tr")
        .evaluateAll((all) =>
          all.map((row) => [row.querySelector("a")?.hash ?? "", row.lastElementChild?.textContent]),
        );
      const contracts = rows.filter(([address]) => address?.includes("ct-"));
      expect(contracts.length).toBeGreaterThan(0);
      for (const [address = "", amount = ""] of contracts) {
        const { deal } = json(member, "show", address.split("/").at(-1) ?? "");
        expect(BigInt(amount.replace(/\D/g, "")), address).toBe(BigInt(deal.net_minor));
      }
    },
  );
}
