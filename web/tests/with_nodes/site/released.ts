import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, beforeEach, test } from "vitest";
import { slowMachineMs } from "../../browser.ts";
import { apply, firstSignIn, openBackup } from "../joining.ts";
import { act, site } from "./deployment.ts";
import { startApp, useDevices } from "./devices.ts";
import { follow, newCustomer, signedIn } from "./steps.ts";

export default function tests(): void {
  useDevices();
  beforeAll(() => site.hasRelease && act("save_released_app"), slowMachineMs);
  beforeEach(({ skip }) => skip(!site.hasRelease, "release 0.5.0 is not beside the source directory"));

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
}
