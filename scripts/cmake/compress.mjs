// compress.mjs DIRECTORY: writes FILE.br and FILE.gz beside each file that becomes smaller.
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";

const directory = process.argv[2];
for (const name of readdirSync(directory, { recursive: true })) {
  const path = join(directory, name);
  if (!statSync(path).isFile()) continue;
  const content = readFileSync(path);
  for (const [suffix, compressed] of [
    [".br", brotliCompressSync(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } })],
    [".gz", gzipSync(content, { level: 9 })],
  ]) {
    if (compressed.length < content.length) writeFileSync(path + suffix, compressed);
  }
}
