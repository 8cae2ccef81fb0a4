// Which leaves of a bundle answer its question, and when they were posted. The time of a leaf is that of the block whose
// entries hold its index. Times of blocks never fall, so those of the outermost leaves decide for all.
import type { Bundle, BundleLeaf } from "./bundle_file.ts";
import type { BlockEntry } from "./entry.ts";
import { contradiction } from "./verdict.ts";

type Side = "before" | "inside" | "after" | "unknown";

/** The block in the bundle that holds the leaf's entry. */
export function blockOf({ blocks }: Bundle, leaf: BundleLeaf): BlockEntry | undefined {
  return blocks.find(
    ({ entry: { first, entries } }) => first <= leaf.entry && leaf.entry < first + BigInt(entries),
  )?.entry;
}

/** On which side of the question's bounds a leaf stands. */
function sideOf(bundle: Bundle, leaf: BundleLeaf | undefined): Side {
  const block = leaf && blockOf(bundle, leaf);
  if (!block) return "unknown";
  const { question } = bundle;
  switch (question.ask) {
    case "period":
      if (block.time_ms < question.fromMs) return "before";
      return block.time_ms < question.toMs ? "inside" : "after";
    case "before":
      return block.time_ms < question.beforeMs ? "inside" : "after";
    case "height":
    case "history-to":
      return block.height <= question.height ? "inside" : "after";
    default:
      return "inside";
  }
}

const isUnbounded = ({ question: { ask } }: Bundle) => ask === "value" || ask === "history";

/** Of a bounded question the places whose blocks the bundle proves. */
function outermost({ question, leaves }: Bundle): number[] {
  const last = leaves.length - 1;
  const places = question.ask === "history-to" ? [last - 1, last] : [0, 1, last - 1, last];
  return [...new Set(places)].filter((place) => place >= 0 && place <= last).sort((a, b) => a - b);
}

/** The leaves and the neighbours beside them, by the blocks in the bundle. */
export function answerOf(bundle: Bundle): {
  before?: BundleLeaf;
  answer: readonly BundleLeaf[];
  after?: BundleLeaf;
} {
  const { leaves } = bundle;
  if (isUnbounded(bundle)) return { answer: leaves };
  const [first, last] = [leaves[0], leaves.at(-1)];
  const before = sideOf(bundle, first) === "before" ? first : undefined;
  const after = sideOf(bundle, last) === "after" && last !== before ? last : undefined;
  return {
    ...(before && { before }),
    answer: leaves.slice(before ? 1 : 0, after ? -1 : undefined),
    ...(after && { after }),
  };
}

/**
 * The leaves are those that the question asks for, no more and no fewer, in a history of `count` leaves. REQUIRES a
 * bounded question, and that the blocks and the range of leaves have been verified.
 */
export function checkRange(bundle: Bundle, count: bigint): void {
  const heights = new Set<bigint>();
  for (const place of outermost(bundle)) {
    const leaf = bundle.leaves[place];
    const block = leaf && blockOf(bundle, leaf);
    if (!block) throw contradiction(`the block of event ${leaf?.seq} is missing`);
    heights.add(block.height);
  }
  if ([...heights].join() !== bundle.blocks.map(({ entry }) => entry.height).join()) {
    throw contradiction("the bundle must list exactly the blocks of its outermost events, in order");
  }
  const { ask } = bundle.question;
  if (ask === "before" || ask === "height") checkLastEvent(bundle, count);
  else checkPeriod(bundle, count);
}

/** Of a history up to a height nothing stands before it, so that it must begin with event 0. */
function checkPeriod(bundle: Bundle, count: bigint): void {
  const { leaves } = bundle;
  const [first, last] = [leaves[0], leaves.at(-1)];
  if (sideOf(bundle, first) !== "before" && first?.seq !== 0n) {
    throw contradiction("the event before the period is missing");
  }
  if (sideOf(bundle, last) !== "after" && last?.seq !== count - 1n) {
    throw contradiction("the event after the period is missing");
  }
  if (leaves.length < 2) return;
  if (sideOf(bundle, leaves[1]) === "before" || sideOf(bundle, leaves.at(-2)) === "after") {
    throw contradiction("the bundle has more than one event before or after the period");
  }
}

function checkLastEvent(bundle: Bundle, count: bigint): void {
  const [first, second, ...more] = bundle.leaves;
  if (more.length > 0) throw contradiction("an as-of bundle must contain one or two events");
  const side = sideOf(bundle, first);
  if (second) {
    if (side === "inside" && sideOf(bundle, second) === "after") return;
    throw contradiction("the two events are not on opposite sides of the requested point");
  }
  if (side === "inside" && first?.seq !== count - 1n) throw contradiction("the next event is missing");
  if (side === "after" && first?.seq !== 0n) throw contradiction("the previous event is missing");
}
