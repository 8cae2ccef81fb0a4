import { readAddress, to } from "../address.ts";
import { startSession } from "../session.ts";
import { lockKeys } from "./keys.ts";

/** Takes the tokens from "#/sign-in/TOKEN?portals=JWT,JWT" before any page loads, so that navigation cannot lose them. */
export function acceptSignInLinks(): void {
  accept(location.hash);
  addEventListener("hashchange", ({ newURL }) => accept(new URL(newURL).hash));
}

function accept(hash: string): void {
  const { page, path, query } = readAddress(hash);
  const [token] = path;
  if (page !== "sign-in" || !token) return;
  const { portals = "", ...others } = Object.fromEntries(query);
  if (location.hash === hash) history.replaceState(null, "", to("sign-in", { ...others, via: "link" }));
  // Other characters could not be sent in a header.
  if (!/^[\w-]{1,256}$/.test(token)) return;
  lockKeys();
  startSession({ node: token, portals: portals.split(",").filter((jwt) => /^[\w.-]{1,2048}$/.test(jwt)) });
}
