// `.sha256sums`, the list of a revision's files, and the rules for their paths (docs/reference/folders.md).
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf, toHex } from "../crypto/bytes.ts";
import { LedgerError } from "../values/problem.ts";

export interface ListedFile {
  /** Relative to the folder, with "/" between names. */
  readonly path: string;
  /** In hex. */
  readonly sha256: string;
}

const filesMax = 200_000;
const sumsBytesMax = 40 << 20;
const pathBytesMax = 1000;
const nameBytesMax = 200;
const forbidden = /[. ]$|[\\:*?"<>|\p{Cc}\p{Cs}\p{Bidi_Control}\p{Zl}\p{Zp}]/u;
const device = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;
/** Release 0.5.0 has published these devices, so only new revisions cannot have them. */
const newDevice = /(^|\/)(conin\$|conout\$|(com|lpt)[¹²³])(\.|\/|$)/i;
const reserved = /^\.(circula|sha256sums|revision|git)$/i;
const litter =
  /^\.(git.*|hg.*|svn|_.*|ds_store|spotlight-v100|fseventsd|trash.*|temporaryitems|nfs[0-9a-f]+|~.*|#.*|.*\.sw[op]|idea|vscode|cache|venv|dvc|ipynb_checkpoints|env(rc|\..*)?|ssh|gnupg|aws|azure|kube|docker|config|(net|npm|pypi)rc|pgpass|s3cfg|htpasswd|.*history)$/i;

/** The names that `circula connector publish` skips: the files of tools, and credentials. */
export const isLitter = (name: string) => reserved.test(name) || litter.test(name);

export const hiddenPaths = (files: readonly ListedFile[]) =>
  files.map(({ path }) => path).filter((path) => /(^|\/)\./.test(path));

export const textDigest = (text: string) => toHex(sha256(bytesOf(text)));

const isName = (name: string) =>
  name !== "" &&
  bytesOf(name).length <= nameBytesMax &&
  !forbidden.test(name) &&
  !device.test(name) &&
  !reserved.test(name);

const fold = (name: string) => name.normalize("NFD").toLowerCase().replaceAll("ς", "σ").replaceAll("ß", "ss");

/** Throws E_LIMIT for the number of files, or E_FORMAT or E_DUPLICATE with the path as its `field`. */
export function checkPaths(paths: readonly string[], { isNew = false } = {}): void {
  if (paths.length < 1 || paths.length > filesMax)
    throw new LedgerError("E_LIMIT", `a folder must have 1 to ${filesMax} files, not ${paths.length}`);
  // Files and directories, as a file system that ignores case identifies them.
  const entries = new Map<string, string>();
  let sumsBytes = 0;
  for (const path of paths) {
    const names = path.split("/");
    const bytes = bytesOf(path).length;
    sumsBytes += 67 + bytes;
    if (sumsBytes > sumsBytesMax)
      throw new LedgerError("E_LIMIT", "the list of files would exceed 40 MiB; shorten the paths");
    if (bytes > pathBytesMax || !names.every(isName) || (isNew && newDevice.test(path)))
      throw new LedgerError(
        "E_FORMAT",
        `invalid path; use at most ${pathBytesMax} bytes, and names of at most ${nameBytesMax} bytes that Windows allows, other than .git`,
        path,
      );
    let prefix = "";
    let folded = "";
    for (const name of names) {
      const entry = prefix + name;
      folded += `${fold(name)}\0`;
      prefix = `${entry}/`;
      const other = entries.get(folded);
      if (other !== undefined && (entry === path || other !== prefix))
        throw new LedgerError(
          "E_DUPLICATE",
          `the path collides with "${other}" where case and Unicode normalisation are ignored; rename either`,
          path,
        );
      entries.set(folded, entry === path ? entry : prefix);
    }
  }
}

/** The order of UTF-8 bytes, which differs from that of JavaScript's UTF-16 strings. */
function comparePaths(a: ListedFile, b: ListedFile): number {
  let at = 0;
  while (at < a.path.length && a.path[at] === b.path[at]) at += 1;
  return (a.path.codePointAt(at) ?? -1) - (b.path.codePointAt(at) ?? -1);
}

export function formatSums(files: readonly ListedFile[]): string {
  checkPaths(files.map(({ path }) => path));
  return files
    .toSorted(comparePaths)
    .map(({ sha256, path }) => `${sha256}  ${path}\n`)
    .join("");
}

/** Accepts only the text that formatSums() would write. */
export function parseSums(text: string): ListedFile[] {
  const files = Array.from(text.matchAll(/^([0-9a-f]{64}) {2}(.*)$/gm), ([, sha256 = "", path = ""]) => ({
    path,
    sha256,
  }));
  if (formatSums(files) === text) return files;
  throw new LedgerError("E_FORMAT", "the lines of .sha256sums are malformed or out of order");
}
