// Decodes a text file.

import { orUndefined } from "../crypto/fault.ts";
import { excerpt, Refusal } from "./refusal.ts";
import { findWord, matches } from "./vocabulary.ts";

export const magicOf = (bytes: Uint8Array) => String.fromCharCode(...bytes.subarray(0, 4));

export interface DecodedText {
  /** Without a byte-order mark. Every line ends with \n. */
  readonly text: string;
  /** One of `encodings`. */
  readonly encoding: string;
}

/** Detects the encoding unless one is given, and throws a `Refusal` if it is in doubt. A byte-order mark overrides both. */
export function decodedText(bytes: Uint8Array, givenEncoding = ""): DecodedText {
  const named = findWord("encodings", givenEncoding).meaning;
  if (givenEncoding && !named) throw new Refusal("encoding_name", {}, excerpt(givenEncoding));
  const encoding = markedEncoding(magicOf(bytes)) || named || detectedEncoding(bytes);
  const text = decode(bytes, encoding, { fatal: true });
  if (text !== undefined) return { text: `${unixLines(text.replace(/^\ufeff+/, ""))}\n`, encoding };
  const [valid = ""] = decode(bytes, encoding, { fatal: false })?.split("\ufffd", 1) ?? [];
  throw new Refusal("encoding_invalid", { row: unixLines(valid).split("\n").length }, encoding);
}

export const unixLines = (text: string): string => text.replaceAll(/\r\n?/g, "\n");

/** Bytes 0x80 to 0x9F. Some versions of Node decode them as control characters. */
const windows1252 = "€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ";

function decode(bytes: Uint8Array, encoding: string, { fatal }: { fatal: boolean }): string | undefined {
  if (encoding === "windows-1252") {
    const text = bytesAsText(bytes).replaceAll(/[\x80-\x9f]/g, (c) =>
      windows1252.charAt(c.charCodeAt(0) - 0x80),
    );
    return fatal && text.includes("\ufffd") ? undefined : text;
  }
  return orUndefined(() => new TextDecoder(encoding, { fatal }).decode(bytes));
}

/** Each byte as the code point of the same number, so that patterns can examine bytes. */
const bytesAsText = (bytes: Uint8Array): string => new TextDecoder("utf-16le").decode(new Uint16Array(bytes));

function markedEncoding(magic: string): string {
  if (magic.startsWith("\xff\xfe")) return "utf-16le";
  if (magic.startsWith("\xfe\xff")) return "utf-16be";
  return magic.startsWith("\xef\xbb\xbf") ? "utf-8" : "";
}

function detectedEncoding(bytes: Uint8Array): string {
  const isValid = (encoding: string) => decode(bytes, encoding, { fatal: true }) !== undefined;
  const zero = bytes.indexOf(0);
  if (zero === 0 && isValid("utf-16be")) return "utf-16be";
  if (zero === 1 && isValid("utf-16le")) return "utf-16le";
  const utf8 = decode(bytes, "utf-8", { fatal: true });
  if (utf8 !== undefined) {
    // A few Chinese words, such as 平台, are also valid UTF-8.
    const isAccidental = matches("rare_letter", utf8) && !matches("wide_character", utf8);
    if (isAccidental && isPlausibleChinese(bytes)) throw new Refusal("encoding");
    return "utf-8";
  }
  if (zero >= 0) throw new Refusal("empty");
  const raw = bytesAsText(bytes);
  const isChinese = isPlausibleChinese(bytes) && isValid("gb18030") && !matches("utf8_chinese_bytes", raw);
  const isWestern = !matches("implausible_western_bytes", raw);
  if (isChinese === isWestern) throw new Refusal("encoding");
  return isChinese ? "gb18030" : "windows-1252";
}

/**
 * Whether the bytes, read as GB18030, have the mix of characters of Chinese text. Western, Japanese and Big5 text is
 * often valid GB18030 too, but yields mostly rare characters.
 */
function isPlausibleChinese(bytes: Uint8Array): boolean {
  const isSmallLetter = (byte = 0) => byte >= 0x61 && byte <= 0x7a;
  let [all, common, foreign] = [0, 0, 0];
  const leads = new Set<number>();
  for (let at = 0; at + 1 < bytes.length; at += 1) {
    const lead = bytes[at] ?? 0;
    if (lead <= 0x80) continue;
    const isInLatinWord = isSmallLetter(bytes[at - 1]) || isSmallLetter(bytes[at + 2]);
    at += 1;
    const isGb2312 = (bytes[at] ?? 0) >= 0xa1;
    all += 1;
    // The first level of GB 2312, and its punctuation.
    if (isGb2312 && !isInLatinWord && ((lead >= 0xb0 && lead <= 0xd7) || (lead >= 0xa1 && lead <= 0xa3))) {
      common += 1;
      leads.add(lead);
    }
    // Kana, Greek, Cyrillic and private use.
    if (
      isGb2312
        ? (lead >= 0xa4 && lead <= 0xaf && lead !== 0xa9) || lead >= 0xf8
        : lead >= 0xa1 && lead <= 0xa7
    )
      foreign += 1;
  }
  // The syllables of EUC-KR occupy the part of the first level that ends with the initial R.
  const isKorean = leads.size >= 12 && Math.max(...leads) < 0xc9;
  return common > 0 && 5 * common >= 2 * all && 10 * foreign <= all && !isKorean;
}
