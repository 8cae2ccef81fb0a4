import type { Shape } from "circula";
import { count } from "../../amount.ts";
import { subjectFields } from "../queries.ts";
import { words } from "./words.ts";

type Unit = Shape<"ProductUnit">;

/** The ordered version of the product, which defines the unit. */
export async function orderedProduct({ product, product_version }: Shape<"OrderState">, signal: AbortSignal) {
  return (await subjectFields<Shape<"ProductVersionState">>(`product/${product}/${product_version}`, signal))
    ?.description;
}

export const unitName = (unit: Unit = "unspecified", isPlural = true) => words().units(isPlural)[unit];

export const quantityText = (quantity: number, unit: Unit | undefined) =>
  `${count(quantity)} ${unitName(unit, quantity !== 1)}`;
