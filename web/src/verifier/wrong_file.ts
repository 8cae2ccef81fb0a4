// Files that are commonly mistaken for a proof.
import { recogniseFile } from "circula/internal";

export interface GivenFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

const signatures = [
  ["archive", "PK\x03\x04", "\x1f\x8b", "Rar!", "7z\xbc\xaf"],
  ["printout", "%PDF", "\x89PNG", "\xff\xd8\xff"],
  ["key", "-----BEGIN "],
  ["utf16", "\xff\xfe", "\xfe\xff"],
] as const;

const isProof = ({ bytes }: GivenFile) => "kind" in recogniseFile(bytes, bytes.length);

export function wrongFileKind(file: GivenFile) {
  if (isProof(file)) return undefined;
  if (file.bytes.length === 0) return "empty";
  // Precedes the signatures, because most office documents are ZIP archives.
  if (/\.(csv|xlsx?|docx?)$/i.test(file.name)) return "office";
  const head = String.fromCharCode(...file.bytes.subarray(0, 16));
  return signatures.find(([, ...marks]) => marks.some((mark) => head.startsWith(mark)))?.[0];
}
