export const magicOf = (bytes: Uint8Array) => String.fromCharCode(...bytes.subarray(0, 4));

/** Detects the encoding. Every line of the result ends with \n. */
export function decodedText(bytes: Uint8Array): string {
  return `${decode(bytes, magicOf(bytes))
    .replace(/^\ufeff+/, "")
    .replaceAll(/\r\n?/g, "\n")}\n`;
}

function decode(bytes: Uint8Array, magic: string): string {
  let encodings = ["utf-8", "gb18030", "windows-1252"];
  if (magic.startsWith("\xff\xfe") || magic[1] === "\0") encodings = ["utf-16le"];
  if (magic.startsWith("\xfe\xff") || magic[0] === "\0") encodings = ["utf-16be"];
  for (const encoding of encodings) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      // Try the next encoding.
    }
  }
  return "";
}
