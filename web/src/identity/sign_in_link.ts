import { readAddress, to } from "../address.ts";
import { isSite } from "../connection.ts";
import { forgetSession, startSession } from "../session.ts";
import { lockKeys } from "./keys.ts";
import { deviceItem } from "./site/device.ts";

/** Takes the tokens from "#/sign-in/TOKEN?portals=JWT,JWT" before any page loads, so that navigation cannot lose them. */
export function acceptSignInLinks(): void {
  accept(location.hash, false);
  addEventListener("hashchange", ({ newURL }) => accept(new URL(newURL).hash, true));
}

function accept(hash: string, hasStarted: boolean): void {
  const { page, path, query } = readAddress(hash);
  const [token] = path;
  const { portals = "", device = "", ...others } = Object.fromEntries(query);
  if (page !== "sign-in" || !(token || device)) return;
  if (location.hash === hash)
    history.replaceState(history.state, "", to("sign-in", { ...others, via: "link" }));
  // A stranger's link must not replace a customer's account with the stranger's.
  if (isSite && !["localhost", "127.0.0.1"].includes(location.hostname)) return;
  if (isSite && /^[0-9a-f]{64}$/.test(device)) {
    localStorage.setItem(deviceItem, device);
    forgetSession();
    if (hasStarted) location.reload();
  }
  // Other characters could not be sent in a header.
  if (!token || !/^[\w-]{1,256}$/.test(token)) return;
  lockKeys();
  startSession({ node: token, portals: portals.split(",").filter((jwt) => /^[\w.-]{1,2048}$/.test(jwt)) });
}
