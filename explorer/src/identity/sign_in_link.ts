import { readAddress, to } from "../address.ts";
import { startSession } from "../session.ts";
import { lockKeys } from "./keys.ts";

/** Takes the token from "#/sign-in/TOKEN" before any page loads, so that navigating away cannot lose it. */
export function acceptSignInLinks(): void {
  accept(location.hash);
  addEventListener("hashchange", ({ newURL }) => accept(new URL(newURL).hash));
}

function accept(hash: string): void {
  const { page, path, query } = readAddress(hash);
  const [token] = path;
  if (page !== "sign-in" || !token) return;
  if (location.hash === hash)
    history.replaceState(null, "", to("sign-in", { ...Object.fromEntries(query), via: "link" }));
  // Other characters could not be sent in a header.
  if (!/^[\w-]{1,256}$/.test(token)) return;
  lockKeys();
  startSession(token);
}
