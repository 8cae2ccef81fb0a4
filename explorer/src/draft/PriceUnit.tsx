import { type LedgerRecord, parseObjectId, type Shape, toHex } from "circula";
import { quantityText } from "../ledger/deal/quantity.ts";
import { useLoaded } from "../loaded.ts";
import { cachedProof } from "./prove_names.ts";
import { offerIn } from "./requests.ts";
import { words } from "./words.ts";

/** The unit of a listing's price. The product version defines it, so the record's summary cannot. */
export function PriceUnit({ record }: { record: LedgerRecord }) {
  const { product, product_version } = offerIn({ record }) ?? {};
  const proof = useLoaded(
    async () =>
      product ? cachedProof(`product/${toHex(parseObjectId(product).id)}/${product_version}`) : undefined,
    [product, product_version],
  ).value;
  const unit = (proof?.fields as Shape<"ProductVersionState"> | undefined)?.description?.unit;
  return unit && unit !== "unspecified" ? <p>{words().priceUnit(quantityText(1, unit))}</p> : null;
}
