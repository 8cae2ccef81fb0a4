// Converts one typed value to the form that the SDK's bodyFromForm() accepts.

import { type Json, LedgerError, referenceDigest, toHex } from "circula";
import { isOrganisationCode, objectKinds, parseObjectId, parseTime, timeText } from "circula/internal";
import { count, figure } from "../amount.ts";
import { isObjectId } from "../ledger/subject_address.ts";
import { decimalsOf, halfWidth, readAmount, readCount, readPercent, readUnitPrice } from "../numbers.ts";
import type { Input } from "./model.ts";
import { words } from "./words.ts";

/** Its message is in the page's language. */
export class InputError extends Error {
  readonly path: string;

  constructor(message: string, path = "") {
    super(message);
    this.path = path;
  }
}

export function refuse(message: string, path?: string): never {
  throw new InputError(message, path);
}

/** Replaces the SDK's English error. */
function attempt<Result>(read: () => Result, message: string): Result {
  try {
    return read();
  } catch (fault) {
    throw fault instanceof LedgerError ? new InputError(message) : fault;
  }
}

export function readText(input: Input, text: string, currency: string): Json {
  const say = words();
  const plain = halfWidth(text);
  const positive = (number: bigint) =>
    number === 0n && input.required && !input.allowsZero ? refuse(say.zero) : number;
  switch (input.kind) {
    case "amount": {
      const example = figure(12_500n * 10n ** BigInt(decimalsOf(currency)), currency);
      return positive(readAmount(text, currency) ?? refuse(say.badAmount(example)));
    }
    case "unit_price":
      return readUnitPrice(text, currency) ?? refuse(say.badAmount("0.0007"));
    case "ppm":
      return readPercent(text) ?? refuse(say.badPercent);
    case "number": {
      const [least, most] = input.range ?? [0, 999_999_999_999_999];
      const number = readCount(text) ?? -1;
      return number >= least && number <= most ? number : refuse(say.badNumber(count(least), count(most)));
    }
    case "time":
      return readTime(plain, input.exclusive);
    case "flag":
      return plain === "true";
    case "choice":
      return input.choices.includes(plain) ? plain : refuse(say.requiredChoice);
    case "organisation":
      return isOrganisationCode(plain.toUpperCase()) ? plain.toUpperCase() : refuse(say.badOrganisation);
    case "object": {
      const message = say.badId(input.objects.map((kind) => `${objectKinds[kind]}-…`).join(", "));
      return input.objects.includes(attempt(() => parseObjectId(text.trim()), message).kind)
        ? plain
        : refuse(message);
    }
    case "hex":
      return readHex(plain, input.hexLengths);
    case "digest":
      return { suite: 1, digest: readHex(plain) };
    case "reference":
    case "address":
      attempt(() => referenceDigest(text), say.badText);
      return text;
    default:
      if (!input.format) return readProse(text, input.limit);
      return input.format.pattern.test(plain) ? plain : refuse(say.badCode(input.format.example));
  }
}

function readHex(text: string, lengths: readonly number[] = [64]): string {
  const message = words().badHex(lengths);
  const hex = isObjectId(text) ? toHex(attempt(() => parseObjectId(text), message).id) : text.toLowerCase();
  return lengths.includes(hex.length) && /^[0-9a-f]+$/.test(hex) ? hex : refuse(message);
}

/** An end date includes its day, so the record gets the following midnight. An exact time is kept. */
function readTime(text: string, isEnd: boolean): string {
  if (text < "1971" || text >= "9999") refuse(words().badDate);
  const zoned = text.replace(/T\d\d:\d\d$/, "$&:00").replace(/T[\d:]{8}$/, "$&+08:00");
  const seconds = attempt(() => parseTime(zoned), words().badDate);
  return timeText(isEnd && !text.includes("T") ? seconds + 86_400n : seconds);
}

export const singleLine = (text: string) => text.replaceAll(/\s+/g, " ").trim();

function readProse(typed: string, limit: Input["limit"] = { most: 2000, unit: "bytes" }): string {
  const text = singleLine(typed);
  if (/[\p{Cc}\p{Cs}\p{Bidi_Control}]/u.test(text)) refuse(words().badText);
  const { length } = limit.unit === "bytes" ? new TextEncoder().encode(text) : Array.from(text);
  return length > limit.most ? refuse(words().tooLong) : text;
}
