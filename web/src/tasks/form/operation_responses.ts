// A department's responses to the tasks of an authorised operation.
import type { Shape } from "circula";
import type { Responder } from "./response.ts";

/** The task is on a product, or on a year, for which the user chooses the product. */
const priceCap: Responder = ({ id, kind, fields }) => {
  const { operation_id, currency } = fields as Shape<"OperatedState">;
  const isProduct = kind === "operated";
  return [
    {
      kind: "operation price-cap",
      fixed: {
        "price_cap.operation_id": operation_id,
        "price_cap.currency": currency,
        ...(isProduct && { "price_cap.product": id }),
      },
      each: [...(isProduct ? [] : ["price_cap.product"]), "price_cap.price_micros"],
    },
  ];
};

export const operationResponders: Readonly<Record<string, Responder>> = {
  add_resource: ({ id }) => [
    {
      kind: "operation add",
      fixed: { "add.operation_id": id },
      each: ["add.asset"],
      more: ["add.royalty_ppm"],
    },
  ],
  set_price_cap: priceCap,
  adjust_price_caps: priceCap,
  report_operation: ({ id, next }) => [
    {
      name: "yearReport",
      kind: "attest year-report",
      fixed: { "scope.operation_id": id, "scope.year": next.occasion },
      each: ["document"],
      more: ["note"],
    },
  ],
};
