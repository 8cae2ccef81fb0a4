// A history that is too long for one response arrives as an outline and pages of leaves (docs/reference/api.md).
import { fromBase64Url, toBase64 } from "../crypto/bytes.ts";
import { type BundleLeaf, readBundle } from "../proof/bundle_file.ts";
import { doesNotShow, shows } from "../proof/bundle_words.ts";
import { proofText } from "../proof/proof_text.ts";
import { decodeStateValue } from "../proof/subject.ts";
import { ProofFault } from "../proof/verdict.ts";
import { ask, type LedgerNode } from "./node.ts";

interface Lines {
  rows?: { index?: string; bytes?: string }[];
  next?: string;
}

/** The bundle of an outline, which the caller must verify. A damaged outline is returned as it is. */
export async function completeOutline(node: LedgerNode, outline: string): Promise<string> {
  try {
    const bundle = readBundle(outline);
    const [first, last] = [bundle.leaves[0], bundle.leaves.at(-1)];
    if (!first || !last) return outline;
    const leaves: BundleLeaf[] = [];
    let next: string | undefined =
      `/v1/lines/${bundle.subject}?limit=1000&from=${first.entry}&to=${last.entry + 1n}&at=${last.entry + 1n}`;
    while (next?.startsWith("/v1/lines/")) {
      const page: Lines = await ask(node, next);
      for (const { index = "", bytes = "" } of page.rows ?? []) {
        const effect = fromBase64Url(bytes);
        const entry = /^\d+$/.test(index) ? BigInt(index) : -1n;
        if (!effect || entry <= (leaves.at(-1)?.entry ?? -1n) || entry > last.entry) return outline;
        leaves.push({ seq: first.seq + BigInt(leaves.length), entry, effect });
      }
      next = page.rows?.length ? page.next : undefined;
    }
    const file = JSON.parse(outline);
    file.shows = shows({ ...bundle, leaves }, bundle.value && decodeStateValue(bundle.subject, bundle.value));
    file.does_not_show = doesNotShow;
    file.history.leaves = leaves.map(({ entry, effect }) => ({
      entry: String(entry),
      effect: toBase64(effect),
    }));
    return proofText(file);
  } catch (fault) {
    if (fault instanceof ProofFault) return outline;
    throw fault;
  }
}
