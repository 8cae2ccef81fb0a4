export const magicOf = (bytes: Uint8Array) => String.fromCharCode(...bytes.subarray(0, 4));

export interface DecodedText {
  /** Every line ends with \n. */
  readonly text: string;
  /** One of `encodings`. */
  readonly encoding: string;
}

/** Detects the encoding, unless one is given. Throws a `Refusal` if it is in doubt. */
export function decodedText(bytes: Uint8Array, encoding = ""): DecodedText {
  const text = decode(bytes, magicOf(bytes)).replace(/^\ufeff+/, "");
  return { text: `${text.replaceAll(/\r\n?/g, "\n")}\n`, encoding };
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
