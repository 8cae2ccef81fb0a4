import type { Shape } from "circula";
import { nameOf } from "../../ledger/names.ts";
import { isObjectId } from "../../ledger/subject_address.ts";
import { lookUp } from "../lookup.ts";
import type { Choice, Source } from "../model.ts";
import { organisations } from "../sources.ts";
import { words } from "../words.ts";
import { type Adapters, computed, prominent } from "./completion.ts";

const operation = (id: string) => lookUp<Shape<"OperationState">>(id);
const itsCurrency = async (id: string) => ({ currency: (await operation(id))?.currency });

const itsProducts: Source = {
  dependsOn: ["price_cap.operation_id"],
  async list(_, [id = ""]) {
    const products = (isObjectId(id) && (await operation(id))?.products) || [];
    return Promise.all(
      products.map(async (one): Promise<Choice> => [one, (await nameOf(`product/${one}`)) ?? one]),
    );
  },
};

export const operationAdapters: Adapters = {
  "operation add": {
    inputs: () => ({
      "/holder": {
        caption: words().otherHolder,
        kind: "organisation",
        source: organisations(),
        required: false,
      },
    }),
    signer: "/holder",
  },
  "operation price-cap": {
    inputs: () => ({ product: { source: itsProducts }, currency: computed }),
    prefill: itsCurrency,
    // It would complete the task to adjust the caps.
    async complete(body) {
      const now = await lookUp<Shape<"OperatedState">>(`operated/${body.text("product")}`);
      if (Number(now?.capped_at_s) && (now?.price_cap_micros ?? "0") === (body.text("price_micros") || "0"))
        body.refuse("price_micros", words().sameCap);
    },
  },
  "operation revenue-cap": {
    inputs: () => ({
      "costs.subsidies_minor": prominent,
      "costs.tax_minor": prominent,
      "costs.deduction_minor": prominent,
      currency: computed,
    }),
    prefill: itsCurrency,
  },
};
