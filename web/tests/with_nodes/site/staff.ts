// An exchange that `circula deploy` has opened, with staff who each hold only their own encrypted key. It is its own
// bank, and its approval policy is in force. `act` runs the actions of tests/site/staffed.py.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeAll, inject } from "vitest";
import { slowMachineMs, startBrowser, waitMs } from "../../browser.ts";
import { downloadAfter } from "../download.ts";
import { act, site, useDeployment } from "./deployment.ts";
import { startApp, useDevices } from "./devices.ts";
import { signedIn } from "./steps.ts";

export type Staff = Readonly<Record<string, { readonly name: string; readonly role: string }>>;

export const exchangeOid = "91310000MA1FL5HN02";
export const clerks = {
  li: { name: "李雷", role: "finance" },
  wang: { name: "王芳", role: "finance" },
} as const satisfies Staff;

const passphraseOf = (id: string) => `only ${id} knows this`;
const pathOf = (file: string) => join(site.directory, "staff", file);

/** The lines of the description. The officer runs the commands, and so has no file. */
export const staffSettings = (staff: Staff) =>
  [
    'staff.officer = { name = "陈静", role = "officer" }',
    ...Object.entries(staff).map(
      ([id, { name, role }]) =>
        `staff.${id} = { name = "${name}", role = "${role}", key = "${pathOf(`${id}.json`)}" }`,
    ),
  ].join("\n");

/** Starts on the signing app's setup or sign-in page. */
export async function createStaffKey(page: Page, id: string): Promise<void> {
  await page.getByText("创建员工密钥").click();
  await page.getByLabel("统一社会信用代码").fill(exchangeOid);
  for (const input of await page.locator("[type=password]").all()) await input.fill(passphraseOf(id));
  await page.locator("main [type=submit]").click();
  for (const [ending, button] of Object.entries({ pem: "保存备份", json: "保存员工文件" })) {
    const [, text] = await downloadAfter(page, () => page.getByRole("button", { name: button }).click());
    writeFileSync(pathOf(`${id}.${ending}`), text, { mode: 0o600 });
  }
}

interface Options {
  readonly staff?: Staff;
  /** Further lines for the top of the description. */
  readonly settings?: string;
  readonly fee?: string;
  /** Runs 3 days ago, when one finance key is still enough, and in time for the cooling period of a bank account. */
  readonly earlier?: () => Promise<unknown>;
}

export function useStaffedExchange({ staff = clerks, settings = "", fee = "", earlier }: Options = {}): void {
  useDeployment(async () => {
    mkdirSync(pathOf(""));
    const browser = await startBrowser();
    for (const id of Object.keys(staff)) {
      const page = await browser.newPage({ locale: "zh-CN" });
      page.setDefaultTimeout(waitMs);
      await page.goto(inject("app"));
      await createStaffKey(page, id);
    }
    await browser.close();
    const given = { oid: exchangeOid, fee, settings: `${settings}\n${staffSettings(staff)}` };
    writeFileSync(join(site.directory, "staff.json"), JSON.stringify(given));
  });
  beforeAll(async () => {
    await earlier?.();
    await act("present");
  }, slowMachineMs);
  useDevices();
}

/** In the signing app, in a browser of that person's own. `id` is a key of `staff`, or "officer". */
export async function signInStaff(id: string): Promise<Page> {
  const page = await startApp(id);
  const file =
    id === "officer" ? join(site.directory, "homes/exchange/keys/officer.pem") : pathOf(`${id}.pem`);
  await page.locator("input[accept*='.pem']").setInputFiles(file);
  await page.locator("[type=password]").fill(passphraseOf(id));
  await page.keyboard.press("Enter");
  await signedIn(page);
  return page;
}
