import type { Shape } from "circula";
import { unitPrice } from "../../amount.ts";
import { unitName } from "../deal/quantity.ts";
import { words } from "./words.ts";

export interface Capped {
  readonly price_cap_micros?: string;
  readonly capped_at_s?: string;
  readonly currency: string;
  readonly unit: Shape<"ProductUnit">;
}

export const priceCap = ({ price_cap_micros, capped_at_s, currency, unit }: Capped) =>
  price_cap_micros && capped_at_s !== "0"
    ? `${unitPrice(price_cap_micros, currency)} / ${unitName(unit, false)}`
    : words().notSet;
