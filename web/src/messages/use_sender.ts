import { toHex } from "circula";
import { useRef } from "preact/hooks";
import type { Portal } from "../portal/client.ts";
import { askThread } from "./threads.ts";

export interface NewMessage {
  readonly text?: string;
  readonly document?: string;
  readonly offer_minor?: string;
  readonly accepts?: number;
  readonly refund_minor?: string;
}

export type Send = (message: NewMessage) => Promise<void>;

/** Sending the same message again after a failure reuses its nonce, because the portal may have stored it. */
export function useSender(id: string, seed: Uint8Array | undefined, onSent: () => void) {
  const nonces = useRef(new Map<string, string>());
  return async (portal: Portal, message: NewMessage) => {
    const key = JSON.stringify(message);
    const nonce = nonces.current.get(key) ?? toHex(crypto.getRandomValues(new Uint8Array(16)));
    nonces.current.set(key, nonce);
    await askThread(portal, id, { json: { ...message, nonce }, seed });
    nonces.current.delete(key);
    onSent();
  };
}
