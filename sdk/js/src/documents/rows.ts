// The fields of a message, one below the other, as definitions/documents/README.md has it under "Rows".

import { orUndefined } from "../crypto/fault.ts";
import { words } from "../generated/documents.ts";
import type { Content } from "../proof/subject.ts";
import { amountText } from "../values/amount.ts";
import { parseObjectId } from "../values/object_id.ts";
import { isOrganisationCode } from "../values/organisation_code.ts";
import { LedgerError } from "../values/problem.ts";
import { endInstantText } from "../values/time.ts";
import { type DocumentLanguage, fieldWord, isExclusiveEnd, qualifiedKey, wordOr } from "../values/words.ts";
import { isJsonObject, type Json, type JsonObject } from "../wire/json_text.ts";
import { toView } from "../wire/view.ts";
import type { Beside } from "./beside.ts";
import { shareText, type Values } from "./texts.ts";
import { visibleText } from "./visible_text.ts";

/** Without fields for a message that is newer than this program. */
export function viewOf({ type, fields }: Content): JsonObject {
  return type && fields ? toView(type, fields) : {};
}

/** The first that a message names, or else the one of its subject. */
export function currencyNamed(view: JsonObject, otherwise = ""): string {
  for (const [name, value] of Object.entries(view)) {
    if (name === "currency" && typeof value === "string") return value;
    const found = isJsonObject(value) ? currencyNamed(value) : "";
    if (found) return found;
  }
  return otherwise;
}

export function rowsOf(
  view: JsonObject,
  currency: string,
  beside: Beside,
  language: DocumentLanguage,
): Values[] {
  const comma = language === "zh" ? "，" : ", ";
  const inObject = (object: JsonObject, before: string): Values[] =>
    Object.entries(object).flatMap(([name, value]) => {
      // "created_at" has the time of "created_at_ms".
      if (/_m?s$/.test(name) && Object.hasOwn(object, name.replace(/_m?s$/, ""))) return [];
      const key = qualifiedKey("fields", name, Object.keys({ ...object, ...(isJsonObject(value) && value) }));
      const endS = beside.version > 1 && isExclusiveEnd(name) && object[`${name}_s`];
      if (typeof endS !== "string") return inValue(key, value, before);
      return [{ field: before + fieldWord(language, key), text: endInstantText(BigInt(endS)) }];
    });
  const inValue = (name: string, value: Json | undefined, before: string, place = ""): Values[] => {
    if (Array.isArray(value)) return value.flatMap((one, at) => inValue(name, one, before, ` ${at + 1}`));
    if (isJsonObject(value)) return inObject(value, before + fieldWord(language, name) + place + comma);
    const term =
      isTerm(name, value) && wordOr(language, "terms", qualifiedKey("terms", String(value), [name]), "");
    const { as = name, ...content } = term
      ? { text: term }
      : contentOf(name, String(value), currency, beside);
    return [{ ...content, field: before + fieldWord(language, as) + place }];
  };
  return inObject(view, "");
}

/** One of the ledger's own words, and not what somebody wrote. */
function isTerm(name: string, value: Json | undefined): boolean {
  const coded: readonly string[] = words.coded;
  return typeof value === "boolean" || coded.includes(name);
}

/** `as` is the name without the unit that stands in the text. */
function contentOf(name: string, text: string, currency: string, beside: Beside): Values & { as?: string } {
  const number = /^-?\d+$/.test(text) ? BigInt(text) : undefined;
  if (name.endsWith("_minor") && currency && number !== undefined)
    return { text: amountText(number, currency), as: name.slice(0, -"_minor".length) };
  if (name.endsWith("ppm") && number !== undefined)
    return { text: shareText(number), as: name === "ppm" ? "share" : name.slice(0, -"_ppm".length) };
  if (isOrganisationCode(text) || orUndefined(() => parseObjectId(text), LedgerError))
    return { named: beside.named(text) };
  return /^[0-9A-Za-z._:/+=@-]*$/.test(text) ? { text } : { quoted: visibleText(text) };
}
