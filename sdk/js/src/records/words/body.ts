// The fields of a record's body as sentences call them. Whatever is not a code, an id, a number or a date stands in quotes,
// so that a record cannot write a sentence of ours.

import { currencyDecimals } from "../../generated/values.ts";
import { amountText } from "../../values/amount.ts";
import { isOrganisationCode } from "../../values/organisation_code.ts";
import { lastValidText, parseTime } from "../../values/time.ts";
import { isJsonObject, type Json, type JsonObject } from "../../wire/json_text.ts";
import type { Phrases } from "./language.ts";
import { codeText, quotedText } from "./quoted.ts";

/** What the codes of a record stand for. Whoever answers may make it up: show the codes beside it. */
export interface WordNames {
  organisation(oid: string): string;
  /** Of an asset, a contract and so on: "as-…". */
  object(id: string): string;
  /** Of the amounts in a record that names no currency: that of the order or contract that it is about. */
  readonly currency?: string | undefined;
}

/**
 * By type and operation, "15.list", or by type alone where the body has no operations. `operation` has the fields of the
 * operation, `body` those beside it.
 */
export type Sentences = { readonly [kind: string]: (operation: Body, body: Body) => string };

const digestShown = 16;

export class Body {
  readonly #fields: JsonObject;
  readonly #names: WordNames;
  readonly #phrases: Phrases;

  /** `fields`: the view of a message. */
  constructor(fields: JsonObject, names: WordNames, phrases: Phrases) {
    this.#fields = fields;
    this.#names = names;
    this.#phrases = phrases;
  }

  has(name: string): boolean {
    return this.#fields[name] !== undefined;
  }

  flag(name: string): boolean {
    return this.#fields[name] === true;
  }

  text(name: string): string {
    return textOf(this.#fields[name]);
  }

  below(name: string): Body {
    return this.#of(this.#fields[name]);
  }

  items(name: string): Body[] {
    return this.#list(name).map((item) => this.#of(item));
  }

  /** One of the words that the ledger has for it. */
  term(name: string): string {
    return this.#phrases.term(this.code(name));
  }

  terms(name: string): string {
    return this.#list(name)
      .map((item) => this.#phrases.term(codeText(textOf(item))))
      .join(this.#phrases.comma);
  }

  /** A number, or a code that somebody chose. */
  code(name: string): string {
    return codeText(this.text(name));
  }

  /** What somebody wrote. */
  quoted(name: string): string {
    return quotedText(this.text(name));
  }

  /** Two texts that belong together. */
  joined(first: string, second: string): string {
    return quotedText(`${this.text(first)} ${this.text(second)}`);
  }

  listed(name: string): string {
    return this.#list(name)
      .map((item) => codeText(textOf(item)))
      .join(this.#phrases.comma);
  }

  organisation(name: string): string {
    const oid = this.text(name);
    return isOrganisationCode(oid) ? this.#names.organisation(oid) : oid && quotedText(oid);
  }

  object(name: string): string {
    const id = this.text(name);
    return /^[a-z]{2}-[0-9a-z]{26}$/.test(id) ? this.#names.object(id) : codeText(id);
  }

  key(name: string): string {
    return `${codeText(this.text(name).slice(0, digestShown))}…`;
  }

  /** A text of which only the digest is here. */
  paper(name: string): string {
    return this.#phrases.digest(this.below(name).text("digest").slice(0, digestShown));
  }

  /** A day, with the time of day only if it is not its beginning. */
  time(name: string): string {
    return this.text(name).replace(/T00:00:00\+08:00$/, "");
  }

  /** The last valid day of an exclusive end. */
  lastValid(name: string): string {
    const end = this.text(name);
    return end && lastValidText(parseTime(end));
  }

  holders(name: string): string {
    return this.items(name)
      .map((holder) => `${holder.organisation("oid")} ${holder.percent("ppm")}`)
      .join(this.#phrases.comma);
  }

  minor(name: string): bigint {
    return BigInt(this.text(name) || 0);
  }

  /** In the currency that the body names, or in that of an outer one. */
  amount(name: string, currency = this.text("currency")): string {
    if (!Object.hasOwn(currencyDecimals, currency))
      return `${this.#phrases.minorUnits(this.minor(name))} ${codeText(currency)}`;
    return amountText(this.minor(name), currency);
  }

  /** In a currency that the record does not name: what is signed is the number. */
  units(name: string): string {
    const count = this.#phrases.minorUnits(this.minor(name));
    const { currency = "" } = this.#names;
    if (!Object.hasOwn(currencyDecimals, currency)) return count;
    return amountText(this.minor(name), currency) + this.#phrases.aside(count);
  }

  /** "25%", "0.0001%" */
  percent(name: string): string {
    const ppm = this.minor(name);
    const part = (ppm % 10_000n).toString().padStart(4, "0").replace(/0+$/, "");
    return `${ppm / 10_000n}${part && `.${part}`}%`;
  }

  #of(fields: Json | undefined): Body {
    return new Body(isJsonObject(fields) ? fields : {}, this.#names, this.#phrases);
  }

  #list(name: string): Json[] {
    const list = this.#fields[name];
    return Array.isArray(list) ? list : [];
  }
}

function textOf(value: Json | undefined): string {
  return value === undefined || value === null || typeof value === "object" ? "" : String(value);
}
