// The JSON of receipts and bundles. Such a file has one text only: two spaces of indentation, members in a fixed order,
// numbers as decimal strings, bytes in base64, digests and keys in lower-case hex. Whoever reads it compares it with
// that text, so no byte of it can be changed without notice.
import { bytesOf } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { jsonEndsAt, withoutBlanks } from "./json_tokens.ts";
import { ProofFault } from "./verdict.ts";

const byteOrderMark = "\ufeff";
const damaged = (detail: string) => new ProofFault("damaged", detail);
const byteAt = (text: string, at: number) => bytesOf(text.slice(0, at)).length;

export function parseProofText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    const at = jsonEndsAt(text);
    throw damaged(
      at === text.length
        ? `the file is truncated after ${byteAt(text, at)} bytes`
        : `invalid JSON at byte ${byteAt(text, at)}`,
    );
  }
}

export function proofText(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

export function checkProofText(text: string, value: unknown): void {
  const written = proofText(value);
  if (text === written) return;
  let at = 0;
  while (at < text.length && text[at] === written[at]) ++at;
  throw damaged(`byte ${byteAt(text, at)} differs from the file's canonical form`);
}

/** What editors and mail programs do to a file, and leave what it says. */
export type Rewriting = "byte_order_mark" | "line_ends" | "blanks";

/**
 * The one text of a file that differs from it only in blanks and line ends between values, or begins with a byte-order
 * mark; undefined for any other file.
 */
export function restoreProofText(text: string): { text: string; by: Rewriting } | undefined {
  const content = text.startsWith(byteOrderMark) ? text.slice(1) : text;
  const restored = orUndefined(() => proofText(JSON.parse(content)));
  if (restored === undefined) return undefined;
  // Of equal members the parser has kept one, and a character can be written in several ways.
  const tokens = withoutBlanks(content);
  if (restored === text || tokens === undefined || tokens !== withoutBlanks(restored)) return undefined;
  const by = content !== text ? "byte_order_mark" : text.includes("\r") ? "line_ends" : "blanks";
  return { text: restored, by };
}
