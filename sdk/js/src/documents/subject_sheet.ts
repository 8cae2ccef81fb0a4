// What the ledger had about anything, and what a record did, field by field.
import { fromHex } from "../crypto/bytes.ts";
import { effectTypes } from "../generated/messages.ts";
import { objectKinds } from "../generated/values.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import type { Effect } from "../proof/subject.ts";
import { type ObjectKind, objectText } from "../values/object_id.ts";
import { type DocumentLanguage, effectLabel, word } from "../values/words.ts";
import type { Beside } from "./beside.ts";
import { currencyNamed, rowsOf, viewOf } from "./rows.ts";
import { dayText, type Values } from "./texts.ts";

export function subjectValues(
  { subject, question, value, events, shows }: BundleFacts,
  beside: Beside,
  language: DocumentLanguage,
): Values {
  const currency = currencyOf(subject);
  const view = value && question.ask === "value" ? viewOf(value.content) : {};
  const rows = rowsOf(view, currencyNamed(view, currency), beside, language);
  return {
    ...about(subject, beside, language),
    shows,
    absent: !value,
    has_rows: rows.length > 0,
    rows,
    has_events: events.length > 0,
    events: events.map((event) => {
      const postedMs = beside.timesMs.get(event.entry);
      return {
        ...effectValues(event, currency, beside, language),
        entry: String(event.entry),
        ...(postedMs !== undefined && { date: dayText(postedMs) }),
      };
    }),
  };
}

/** What a subject is, and which: "certificate", and its number. */
export function about(subject: string, beside: Beside, language: DocumentLanguage): Values {
  const [kind = ""] = subject.split("/");
  return {
    kind: word(language, "subjects", kind),
    subject: beside.named(objectOf(subject) || subject.slice(kind.length + 1)),
  };
}

export function effectValues(
  { type, content }: Effect,
  currency: string,
  beside: Beside,
  language: DocumentLanguage,
): Values {
  const view = viewOf(content);
  const name = effectTypes[type]?.name ?? String(type);
  return {
    event: effectLabel(language, name),
    rows: rowsOf(view, currencyNamed(view, currency), beside, language),
  };
}

/** Of a subject whose key ends in one; "" of any other. */
export function currencyOf(subject: string): string {
  return /^(?:income|account|bank)\//.test(subject) ? subject.slice(subject.lastIndexOf("/") + 1) : "";
}

/** Subjects that belong to an object of another kind, whose id is the first of their key. */
const belonging: Readonly<Record<string, ObjectKind>> = {
  right: "asset",
  title: "asset",
  counter: "agreement",
  period: "agreement",
  terms: "agreement",
  hold: "contract",
  listing_details: "listing",
  payout_bank: "payout",
  recall: "reg_order",
  withdrawal: "asset",
  pins: "agreement",
  pledged: "asset",
  unfrozen: "asset",
  share_bar: "catalogue",
  protection: "asset",
  reported_version: "contract",
  royalties: "product",
};

/** The object that a key begins with, as "as-…"; "" without one. */
export function objectOf(subject: string): string {
  const [name = "", hex = ""] = subject.split("/");
  const kind = belonging[name] ?? (Object.hasOwn(objectKinds, name) ? (name as ObjectKind) : undefined);
  const id = fromHex(hex);
  return kind && id?.length === 16 ? objectText(kind, id) : "";
}
