// Decodes a text file.

import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-browser.js";
import { detect } from "jschardet";
import { orUndefined } from "../crypto/fault.ts";
import { excerpt, Refusal } from "./refusal.ts";
import { unixLines } from "./table.ts";
import { findWord } from "./vocabulary.ts";

export const magicOf = (bytes: Uint8Array) => String.fromCharCode(...bytes.subarray(0, 4));

export interface DecodedText {
  /** Without a byte-order mark. Every line ends with \n. */
  readonly text: string;
  /** One of `encodings`. */
  readonly encoding: string;
}

/** The last three are listed so that they are refused, instead of being read as another. */
const detectEncodings = "ascii utf-8 utf-16-le utf-16-be gb18030 windows-1252 big5hkscs cp932 cp949".split(
  " ",
);

/** Detects the encoding unless one is given, and throws a `Refusal` if it is in doubt. A byte-order mark overrides both. */
export function decodedText(bytes: Uint8Array, givenEncoding = ""): DecodedText {
  const named = findWord("encodings", givenEncoding).meaning;
  if (givenEncoding && !named) throw new Refusal("encoding_name", {}, excerpt(givenEncoding));
  const encoding = getBOMEncoding(bytes) ?? (named || detectedEncoding(bytes));
  const text = orUndefined(() => new TextDecoder(encoding, { fatal: true }).decode(bytes));
  if (text !== undefined) return { text: `${unixLines(text.replace(/^\ufeff+/, ""))}\n`, encoding };
  const [valid = ""] = new TextDecoder(encoding).decode(bytes).split("\ufffd", 1);
  throw new Refusal("encoding_invalid", { row: unixLines(valid).split("\n").length }, encoding);
}

const isInHighPairs = (bytes: Uint8Array) =>
  !/\P{ASCII}/u.test(new TextDecoder("latin1").decode(bytes).replaceAll(/[\xa1-\xfe]{2}/g, ""));

// Of 300 GB18030 files with an English heading and one real title, jschardet recognised all, and chardet 149.
function detectedEncoding(bytes: Uint8Array): string {
  const { meaning } = findWord("encodings", detect(bytes, { detectEncodings }).encoding ?? "");
  // It takes a few Chinese characters for Big5, in which about two in five end with an ASCII byte.
  if (meaning === "big5" && isInHighPairs(bytes)) return "gb18030";
  if (!meaning || meaning === "big5") throw new Refusal("encoding");
  return meaning;
}
