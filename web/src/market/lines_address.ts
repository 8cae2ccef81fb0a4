import type { Shape } from "circula";
import { to } from "../address.ts";

export type Figure = Shape<"MarketFigure">;

/** What a count of a year has counted; `of` is a kind of institutions, an exchange or a province. */
export function linesOf(year: string, figure: Figure, of?: string): string {
  return of === undefined ? to("market", year, figure) : to("market", year, figure, { of });
}

/** Which sales a sum has: those paid at these exchanges, or those that gave something to these roles. */
export interface Choice {
  readonly exchange?: string;
  readonly role?: string;
}

/** The sales of these months, as far as the reader may read them. */
export function salesOf(from: string, last: string, currency: string, choice: Choice = {}): string {
  return to("market", last.slice(0, 4), "sales", { from, to: last, of: currency, ...choice });
}

/** Among the exchanges of a choice: what was paid elsewhere, as seller and buyer reported; and at any of them. */
export const reported = "reported";
export const anyExchange = "any";
