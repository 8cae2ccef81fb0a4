import { closeSession } from "circula";
import { thisNode } from "../api.ts";
import { forgetSession, restart, sessionToken } from "../session.ts";
import { lockKeys } from "./keys.ts";
import { deviceSecret } from "./site/device.ts";

const timeoutMs = 5000;

/** Ends the session, and reloads every tab that shares it. */
export async function signOut(nextAddress?: string): Promise<void> {
  lockKeys();
  const removed =
    deviceSecret() && (await import("./site/account.ts")).removeOwnDevice(AbortSignal.timeout(timeoutMs));
  // If the node is unreachable, the session expires there within an hour.
  const closed =
    sessionToken() && closeSession(thisNode(AbortSignal.timeout(timeoutMs))).catch(() => undefined);
  // First, or another tab would renew the closed session.
  forgetSession();
  await Promise.all([closed, removed]);
  restart(nextAddress);
}
