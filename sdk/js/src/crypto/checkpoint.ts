// Checkpoints (c2sp.org/tlog-checkpoint), the text of a note: a log of this origin has this size and this head.
//
//   <origin> LF <size, decimal> LF base64(<root>) LF { <extension line, not empty> LF }
import { fromBase64, fromDecimal, toBase64 } from "./bytes.ts";
import { malformed } from "./fault.ts";

export interface Checkpoint {
  readonly origin: string;
  readonly size: bigint;
  readonly root: Uint8Array;
  readonly extensions: readonly string[];
}

export function parseCheckpoint(text: string): Checkpoint {
  const lines = text.split("\n");
  if (lines.pop() !== "") throw malformed("checkpoint: missing final newline");
  if (lines.includes("")) throw malformed("checkpoint: unexpected empty line");
  const [origin, decimal, base64, ...extensions] = lines;
  if (origin === undefined || decimal === undefined || base64 === undefined) {
    throw malformed("checkpoint: expected three lines with origin, size and root hash");
  }
  const size = fromDecimal(decimal);
  if (size === undefined) {
    throw malformed("checkpoint: size: expected a 64-bit decimal number without leading zeros");
  }
  const root = fromBase64(base64);
  if (root?.length !== 32) throw malformed("checkpoint: root: 32 bytes in base64 expected");
  return { origin, size, root, extensions };
}

export function formatCheckpoint({ origin, size, root, extensions }: Checkpoint): string {
  return [origin, size, toBase64(root), ...extensions, ""].join("\n");
}
