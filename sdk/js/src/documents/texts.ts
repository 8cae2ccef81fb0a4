// The texts of documents for people, as definitions/documents has them: templates that are filled in with values, and words.
import mustache from "mustache";
import { style, templates } from "../generated/templates.ts";
import { amountText } from "../values/amount.ts";
import { endInstantText, isMidnight, timeText, timeTextMs } from "../values/time.ts";

export type Template = keyof typeof templates;
/** Texts, true and false, lists and objects. */
export type Values = { readonly [name: string]: Value };
export type Value = string | boolean | undefined | Values | readonly Value[];

export { style };

const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&apos;",
};
const escaped = (text: string) => text.replaceAll(/[&<>"']/g, (character) => entities[character] ?? "");

export function filled(template: Template, values: Values): string {
  return mustache.render(templates[template], values, undefined, { escape: escaped });
}

/** "1,234.50", without the currency */
export const figure = (minor: bigint, currency: string) =>
  amountText(minor, currency).slice(0, -currency.length - 1);

/** "33.5%" */
export function shareText(ppm: bigint | number): string {
  const parts = BigInt(ppm);
  const rest = (parts % 10_000n).toString().padStart(4, "0").replace(/0+$/, "");
  return `${parts / 10_000n}${rest && `.${rest}`}%`;
}

/** "2023-05-01" */
export const dayText = (ms: bigint) => timeTextMs(ms).slice(0, 10);
export const dayOfSeconds = (seconds: bigint) => timeText(seconds).slice(0, 10);
/** "2023-05-01 18:40" */
export const minuteText = (ms: bigint) => timeTextMs(ms).slice(0, 16).replace("T", " ");

/** "2023-06-10 24:00" for midnight; otherwise the last millisecond included. */
export function cutoffText(beforeMs: bigint): string {
  return isMidnight(beforeMs)
    ? endInstantText(beforeMs / 1000n)
    : timeTextMs(beforeMs > 0n ? beforeMs - 1n : 0n);
}

/** Days; or moments, when one of them begins within a day. The second one is not in the period. */
export function periodValues(fromMs: bigint, toMs: bigint): Values {
  const [from, to] = [timeTextMs(fromMs), timeTextMs(toMs)];
  const areDays = [from, to].every((moment) => moment.endsWith("T00:00:00+08:00"));
  return areDays
    ? { first: dayText(fromMs), last: dayText(toMs - 1n) }
    : { first: from, last: timeTextMs(toMs - 1n) };
}
