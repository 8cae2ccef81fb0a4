import type { ComponentChildren } from "preact";
import { locale } from "./language.ts";

/** "A, B and C", of names that are components. */
export function listed(items: readonly ComponentChildren[]): ComponentChildren[] {
  const places = items.map((_, at) => String(at));
  return new Intl.ListFormat(locale(), { type: "conjunction" })
    .formatToParts(places)
    .map(({ type, value }) => (type === "element" ? items[Number(value)] : value));
}
