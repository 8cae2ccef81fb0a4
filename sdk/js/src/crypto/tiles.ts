// The published hashes of a log's tree (c2sp.org/tlog-tiles): tile N of level L has the heads of 256 subtrees with 256^L
// leaves each, from number 256·N on; the last one of a level has fewer.
import { malformed } from "./fault.ts";
import { split, treeHead } from "./log_tree.ts";

const hashesMax = 256;
const hashBytes = 32;

export interface TreeHeads {
  readonly old: Uint8Array;
  readonly new: Uint8Array;
}

/**
 * The heads that a log had with `oldSize` entries and has with `newSize`. Tiles are not signed: if `new` is the root that
 * was signed for that size, `old` is the only head that the same log can have had. `read` gets "/tile/0/x001/234".
 */
export async function headsFromTiles(
  oldSize: number,
  newSize: number,
  read: (path: string) => Promise<Uint8Array>,
): Promise<TreeHeads> {
  if (oldSize < 1 || oldSize > newSize) throw malformed(`no log of ${newSize} entries had ${oldSize}`);
  const tiles = new Map<string, Promise<Uint8Array>>();
  const readOnce = (path: string) => {
    const tile = tiles.get(path) ?? read(path);
    tiles.set(path, tile);
    return tile;
  };

  const head = async (from: number, to: number): Promise<Uint8Array> => {
    const half = split(to - from);
    const isFull = to - from === half * 2 || to - from === 1;
    if (isFull) return headInTile(from, to, newSize, readOnce);
    return treeHead(await Promise.all([head(from, from + half), head(from + half, to)]));
  };
  // Of the leaves from..to of the new tree, of which the old one has some: both trees are cut at the same places.
  const heads = async (from: number, to: number): Promise<TreeHeads> => {
    if (to <= oldSize) {
      const both = await head(from, to);
      return { old: both, new: both };
    }
    const middle = from + split(to - from);
    // Both halves at once, so that all tiles arrive in one round trip.
    if (oldSize <= middle) {
      const [left, right] = await Promise.all([heads(from, middle), head(middle, to)]);
      return { old: left.old, new: treeHead([left.new, right]) };
    }
    const [left, right] = await Promise.all([heads(from, middle), heads(middle, to)]);
    return { old: treeHead([left.old, right.old]), new: treeHead([left.new, right.new]) };
  };
  return heads(0, newSize);
}

async function headInTile(
  from: number,
  to: number,
  size: number,
  read: (path: string) => Promise<Uint8Array>,
): Promise<Uint8Array> {
  let [level, leaves] = [0, 1];
  while (leaves * hashesMax <= to - from) [level, leaves] = [level + 1, leaves * hashesMax];
  const number = Math.floor(from / leaves / hashesMax);
  const there = Math.min(Math.floor(size / leaves) - number * hashesMax, hashesMax);
  const path = `/tile/${level}/${numberInPath(number)}${there < hashesMax ? `.p/${there}` : ""}`;
  const tile = await read(path);
  if (tile.length !== there * hashBytes) throw malformed(`${path}: ${there} hashes expected`);
  const first = (from / leaves) % hashesMax;
  return treeHead(
    Array.from({ length: (to - from) / leaves }, (_, at) =>
      tile.subarray((first + at) * hashBytes, (first + at + 1) * hashBytes),
    ),
  );
}

/** 1234067 is "x001/x234/067". */
function numberInPath(number: number): string {
  const last = String(number % 1000).padStart(3, "0");
  const before = Math.floor(number / 1000);
  return before === 0 ? last : `${numberInPath(before).replace(/(\d{3})$/, "x$1")}/${last}`;
}
