// The template language of definitions/summaries/README.md. cli/summaries/summary.cpp must produce the same text.
// It is not Mustache, which substitutes an outer field for a missing inner one and could show a wrong amount.
import { toHex } from "../../crypto/bytes.ts";
import { orUndefined } from "../../crypto/fault.ts";
import { recordTypes } from "../../generated/messages.ts";
import { catalogue, type Entry } from "../../generated/summaries.ts";
import { taskTerms } from "../../generated/task_terms.ts";
import { currencyDecimals } from "../../generated/values.ts";
import { amountText } from "../../values/amount.ts";
import { objectText, parseObjectId } from "../../values/object_id.ts";
import { isOrganisationCode } from "../../values/organisation_code.ts";
import { lastValidText, timeText } from "../../values/time.ts";
import { unitPriceText } from "../../values/unit_price.ts";
import { termWord, wordOr } from "../../values/words.ts";
import { isJsonObject, type Json, type JsonObject } from "../../wire/json_text.ts";
import { codeText, quotedText } from "./quoted.ts";

export type Language = "en" | "zh";

/** The caller's own names. They replace the ids verbatim. */
export interface WordNames {
  organisation(oid: string): string;
  object(id: string): string;
  /** For a record without a currency. It is shown as unverified. */
  readonly currency?: string | undefined;
}

export interface SummaryOptions {
  readonly language?: Language;
  readonly names?: WordNames;
  /** Looks up a subject by its key. See verifyDraftProofs(). */
  readonly state?: (subject: string) => { fields: JsonObject; unverified?: boolean } | undefined;
}

/** A value in a summary that an interface formats itself. Only "text" is arbitrary user input. */
export interface SummaryValue {
  readonly kind: "text" | "organisation" | "object" | "amount" | "date" | "digest";
  /** The unescaped text, a full id, a formatted amount or digest, or an ISO date or time. */
  readonly value: string;
}

export interface RenderOptions extends SummaryOptions {
  /** Returns a placeholder for the value. */
  readonly mark?: (value: SummaryValue) => string;
}

type Value = Json | undefined;

export const scalarOf = (value: Value) =>
  value === undefined || typeof value === "object" ? "" : String(value);

export function valueAt(scope: Value, path: string): Value {
  const names = path ? path.split(".") : [];
  return names.reduce<Value>((value, name) => {
    if (Array.isArray(value) && name === "0") return value[0];
    return isJsonObject(value) ? value[name] : undefined;
  }, scope);
}

export function objectIn(text: string) {
  return orUndefined(() => parseObjectId(text));
}

/** Splits at the first `wanted` outside nested braces. */
function split(text: string, wanted: string): [string, string] {
  let at = 0;
  for (let depth = 0; at < text.length && (depth > 0 || text[at] !== wanted); ++at)
    depth += text[at] === "{" ? 1 : text[at] === "}" ? -1 : 0;
  return [text.slice(0, at), text.slice(at + 1)];
}

function passes(value: Value, path: string, test: string): boolean {
  const text = scalarOf(value);
  if (test.startsWith("=*")) return text.endsWith(test.slice(2));
  if (test) return text === test.slice(1);
  if (typeof value === "object" || typeof value === "boolean") return Boolean(value);
  return text !== "" && !(text === "0" && path.endsWith("_minor"));
}

/** The lists of words.json that are formats. */
const labelLists = ["purposes", "categories", "accounts", "subjects"] as const;

const shortId = (id: string) => id.slice(0, 9);
const [year2000, year10000] = [946_684_800n, 253_402_271_999n];
const unitsMs = { days: 86_400_000n, hours: 3_600_000n, minutes: 60_000n, seconds: 1000n };

export class Renderer {
  readonly #options: RenderOptions;
  readonly #language: Language;
  readonly #currency: string;
  readonly #currencyUnverified: boolean;

  constructor(options: RenderOptions, currency = "", currencyUnverified = false) {
    this.#options = options;
    this.#language = options.language ?? "en";
    this.#currency = currency;
    this.#currencyUnverified = currencyUnverified;
  }

  entry(entry: Entry, scope: Value): string {
    const own = scalarOf(valueAt(scope, "currency") ?? valueAt(scope, "offer.currency"));
    return (own ? new Renderer(this.#options, own) : this).#render(entry[this.#language] ?? entry.en, scope);
  }

  phrase(name: string, scope?: Value): string {
    const entry = catalogue.phrases[name];
    if (!entry) throw new Error(`the summary catalogue has no phrase "${name}"`);
    return this.entry(entry, scope);
  }

  #render(text: string, scope: Value): string {
    const [head, rest] = split(text, "{");
    if (!rest) return head;
    const [tag, tail] = split(rest, "}");
    return head + this.#tag(tag, scope) + this.#render(tail, scope);
  }

  #tag(text: string, scope: Value): string {
    const [path = ""] = text.split(/[:=?]/, 1);
    const rest = text.slice(path.length);
    const value = valueAt(scope, path);
    if (!rest || rest.startsWith(":")) return this.#format(rest.slice(1), value);
    const [test, branches] = split(rest, "?");
    return this.#render(split(branches, "|")[passes(value, path, test) ? 0 : 1], scope);
  }

  #format(name: string, value: Value): string {
    if (Array.isArray(value) || name.endsWith(";")) {
      return (Array.isArray(value) ? value : [])
        .map((item) => this.#format(name.replace(";", ""), item))
        .join(this.phrase(name.endsWith(";") ? "semicolon" : "comma"));
    }
    const text = scalarOf(value);
    const number = /^-?\d+$/.test(text) ? BigInt(text) : 0n;
    const time = (seconds: bigint, iso: (seconds: bigint) => string, show = this.#date.bind(this)) =>
      seconds < year2000 || seconds > year10000 ? this.#format("number", value) : show(iso(seconds));
    const formats: Record<string, () => string> = {
      "": () => this.#quoted(text),
      raw: () => text,
      code: () => this.#code(text),
      number: () => codeText(text || "0"),
      hex: () => this.#marked("digest", `${codeText(text.slice(0, 16))}…`),
      count: () => number.toLocaleString("en"),
      term: () => this.#term(text),
      org: () => this.#organisation(text),
      id: () => this.#object(text),
      money: () => this.#amount(number, this.#currency, this.#currencyUnverified),
      unit_price: () => this.#amount(number, this.#currency, this.#currencyUnverified, "micros"),
      yuan: () => this.#amount(number, "CNY", false),
      percent: () => `${Number(number) / 10_000}%`,
      duration: () => this.#duration(number),
      date: () => (/^\d{4}-\d\d-\d\d$/.test(text) ? this.#date(text) : this.#quoted(text)),
      time: () => time(number, (seconds) => timeText(seconds).replace(/T00:00:00.*/, "")),
      month: () => time(number, timeText, (iso) => iso.slice(0, 7)),
      time_ms: () => time(number / 1000n, timeText),
      end: () => time(number, lastValidText),
      digest: () => this.phrase("hashed", value),
      record_type: () => {
        const known = recordTypes.find(({ type }) => BigInt(type) === number);
        if (!known) return `${number}`;
        const label = this.#language === "zh" ? wordOr("zh", "records", known.name, known.name) : known.name;
        return `${label} (${number})`;
      },
    };
    const list = labelLists.find((known) => known === name);
    if (list) return wordOr(this.#language, list, text, this.#code(text));
    if (name === "task_actions" || name === "task_outcomes") {
      const labels: Readonly<Record<string, string>> = taskTerms[this.#language][name];
      return (Object.hasOwn(labels, text) && labels[text]) || this.#code(text);
    }
    return formats[name]?.() ?? this.phrase(name, value);
  }

  #marked(kind: SummaryValue["kind"], value: string, plain = value): string {
    return this.#options.mark?.({ kind, value }) ?? plain;
  }

  #quoted(text: string): string {
    return this.#marked("text", text, quotedText(text));
  }

  #code(text: string): string {
    return this.#marked("text", text, codeText(text));
  }

  #date(iso: string): string {
    if (this.#options.mark) return this.#marked("date", iso);
    if (this.#language === "en") return iso;
    return iso.replace(/^(\d{4})-0?(\d+)-0?(\d+)/, "$1年$2月$3日").replace(/T(.*)\+08:00/, " $1");
  }

  #term(text: string): string {
    if (catalogue.phrases[`term.${text}`]) return this.phrase(`term.${text}`);
    return codeText(text) === text ? termWord(this.#language, text) : this.#quoted(text);
  }

  /** Empty if the subject has no known name. */
  #named(id: string, subject: string, path: string): string {
    const found = this.#options.state?.(subject);
    const name = scalarOf(valueAt(found?.fields, path));
    if (!name) return "";
    return found?.unverified
      ? this.phrase("unverified", { signed: id, reported: quotedText(name) })
      : this.phrase("named", { name, id });
  }

  #organisation(oid: string): string {
    if (!isOrganisationCode(oid)) return this.#quoted(oid);
    if (this.#options.mark) return this.#marked("organisation", oid);
    return this.#options.names?.organisation(oid) ?? (this.#named(oid, `org/${oid}`, "profile.name") || oid);
  }

  #object(text: string): string {
    const parsed = objectIn(text);
    if (!parsed) return this.#code(text);
    if (this.#options.mark) return this.#marked("object", text);
    if (this.#options.names) return this.#options.names.object(text);
    const { kind, id } = parsed;
    if (kind === "catalogue" || kind === "share") {
      const paths = ["name", "content.name", "proposed.name"];
      const names = paths.map((path) => this.#named(shortId(text), `${kind}/${toHex(id)}`, path));
      return names.find(Boolean) ?? shortId(text);
    }
    if (kind !== "asset" && kind !== "product") return shortId(text);
    // The bytes of a record do not distinguish an asset from a product.
    const named = (as: typeof kind) =>
      this.#named(
        shortId(objectText(as, id)),
        `${as}/${toHex(id)}`,
        as === "asset" ? "description.title" : "title",
      );
    return named(kind) || named(kind === "asset" ? "product" : "asset") || shortId(text);
  }

  /** An amount is one value, so its currency gets no placeholder of its own. */
  #amount(minor: bigint, currency: string, unverified: boolean, unit = "minor_units"): string {
    return this.#marked(
      "amount",
      new Renderer({ language: this.#language }).#money(minor, currency, unverified, unit),
    );
  }

  #money(minor: bigint, currency: string, unverified: boolean, unit: string): string {
    const count = this.phrase(unit, { count: `${minor}`, currency: unverified ? "" : currency });
    if (!Object.hasOwn(currencyDecimals, currency)) return count;
    const text = (unit === "micros" ? unitPriceText : amountText)(minor, currency);
    const amount = this.phrase("amount", { figure: split(text, " ")[0], currency });
    return unverified ? this.phrase("unverified", { signed: count, reported: amount }) : amount;
  }

  #duration(ms: bigint): string {
    for (const [unit, size] of Object.entries(unitsMs)) {
      if (ms % size === 0n && (unit !== "days" || ms > 3n * size)) return this.phrase(unit, `${ms / size}`);
    }
    return this.phrase("milliseconds", `${ms}`);
  }
}
