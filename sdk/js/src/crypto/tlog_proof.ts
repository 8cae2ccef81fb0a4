// Proof files of c2sp.org/tlog-proof: the place of an entry in a log, to whoever has that entry.
//
//   c2sp.org/tlog-proof@v1 LF ["extra " base64 LF] "index " <decimal> LF {base64(<hash>) LF} LF
//   <signed checkpoint>
import { bytesOf, fromBase64, fromDecimal } from "./bytes.ts";
import { malformed } from "./fault.ts";

export const tlogProofFirstLine = "c2sp.org/tlog-proof@v1";
export const tlogProofBytesMax = 1024 * 1024; // mostly `extra`
const hashesMax = 64;

export interface TlogProof {
  /** Not authenticated by the proof. */
  readonly extra: Uint8Array;
  readonly index: bigint;
  /** The leaf's sibling first. */
  readonly path: readonly Uint8Array[];
  /** The signed note as it stands. */
  readonly checkpoint: string;
}

const wrong = (detail: string) => malformed(`proof file: ${detail}`);

export function parseTlogProof(text: string): TlogProof {
  if (bytesOf(text).length > tlogProofBytesMax) throw wrong(`more than ${tlogProofBytesMax} bytes`);
  const empty = text.indexOf("\n\n");
  const [first, ...lines] = (empty < 0 ? text : text.slice(0, empty)).split("\n");
  if (first !== tlogProofFirstLine) throw wrong(`the first line must be ${tlogProofFirstLine}`);
  const extraLine = lines[0]?.startsWith("extra ") ? lines.shift() : undefined;
  const extra = fromBase64(extraLine?.slice(6) ?? "");
  if (!extra) throw wrong("extra: base64 expected");
  if (extraLine && extra.length === 0) throw wrong("an empty extra line must be omitted");
  const [indexLine, ...hashes] = lines;
  if (!indexLine?.startsWith("index ")) throw wrong("no index line");
  const index = fromDecimal(indexLine.slice(6));
  if (index === undefined) throw wrong("index: expected a 64-bit decimal number without leading zeros");
  if (empty < 0) throw wrong("no empty line before the checkpoint");
  if (hashes.length > hashesMax) throw wrong(`more than ${hashesMax} hashes`);
  const path = hashes.map((line) => {
    const hash = fromBase64(line);
    if (hash?.length !== 32) throw wrong("hash: 32 bytes in base64 expected");
    return hash;
  });
  return { extra, index, path, checkpoint: text.slice(empty + 2) };
}
