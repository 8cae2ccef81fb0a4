import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, beforeEach, test } from "vitest";
import { slowMachineMs } from "../../browser.ts";
import { apply, firstSignIn, openBackup } from "../joining.ts";
import { act, site } from "./deployment.ts";
import { inspect, startApp, startDevice, useDevices } from "./devices.ts";
import { follow, joinAndBuy, newCustomer, press, shows, signedIn } from "./steps.ts";

export default function tests(): void {
  useDevices();
  beforeAll(() => site.hasRelease && act("downgrade"), slowMachineMs);
  beforeEach(({ skip }) => skip(!site.hasRelease, "release 0.4.0 is not beside the source directory"));
  afterAll(() => act("upgrade"), slowMachineMs);

  test("its app joins at a portal with a site, and its key backup opens in the current app", async () => {
    const { oid, mail } = await newCustomer();
    const older = await startApp("older", pathToFileURL(join(site.directory, "circula.html")).href);
    await follow(older, "申请加入");
    const backup = await apply(older, { oid, name: "远帆航运有限公司", email: mail }, site.directory);
    await act("approve", oid);
    await firstSignIn(older);
    await older.context().close();
    const current = await startApp("current");
    await openBackup(current, backup);
    await signedIn(current);
    await current.context().close();
  });

  test("its connector refuses the site's origin, which leads to the app", async () => {
    const phone = await startDevice("phone");
    await phone.goto(await joinAndBuy(phone, await newCustomer()));
    await press(phone, "下载");
    await shows(phone, "请提供方升级");
    await shows(phone, "下载 circula.html");
    await inspect(phone, "older-connector");
  });
}
