// Separate from session.ts, so that a page that can only sign out does not load Ed25519.
import { ask, type LedgerNode } from "./node.ts";

export async function closeSession(session: LedgerNode): Promise<void> {
  Reflect.deleteProperty(session, "renew");
  Reflect.deleteProperty(session, "reopen");
  await ask(session, "/v1/session", { method: "DELETE" });
}
