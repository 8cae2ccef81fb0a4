// For the offline verifiers: a file with the proofs that the proxy sent, saved without any check.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { objectId, toHex } from "circula";
import type { World } from "./world.ts";

/** A verifier is asked no question, so a genuine proof of anything else is true as well. */
export const savedProof = { proves: ["merchant"], isTimeless: true, cannotNotice: /answer another|replay/ };

/** Returns the path of a file with the histories of these rights. */
export async function saveProof({ market, proxy, asset }: World, ...rights: string[]): Promise<string> {
  let text = "";
  for (const right of rights) {
    const subject = `right/${toHex(objectId("asset", asset))}/${right}`;
    text += await (await fetch(`${proxy.url}/v1/proofs/${subject}?history=1`)).text();
  }
  const path = join(market.directory, "saved.proofs.json");
  writeFileSync(path, text);
  return path;
}
