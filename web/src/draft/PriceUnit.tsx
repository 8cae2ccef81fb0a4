import { type LedgerRecord, type Shape, toHex } from "circula";
import { parseObjectId } from "circula/internal";
import { quantityText } from "../ledger/deal/quantity.ts";
import { useLoaded } from "../loaded.ts";
import { cachedProof } from "./prove_names.ts";
import { bodyOf, offerIn } from "./requests.ts";
import { words } from "./words.ts";

async function offerOf(record: LedgerRecord) {
  const listing = (bodyOf({ record }, "Order")?.place ?? bodyOf({ record }, "OfferedContract")?.buy)?.listing;
  if (!listing) return offerIn({ record });
  const proof = await cachedProof(`listing/${toHex(parseObjectId(listing).id)}`);
  return proof?.fields as Shape<"ListingState"> | undefined;
}

/** The unit of a listing's price or an order's quantity. The product version defines it, so the summary cannot. */
export function PriceUnit({ record }: { record: LedgerRecord }) {
  const proof = useLoaded(async () => {
    const { product, product_version, model } = (await offerOf(record)) ?? {};
    return product && model !== "tiered"
      ? cachedProof(`product/${toHex(parseObjectId(product).id)}/${product_version}`)
      : undefined;
  }, [toHex(record.id)]).value;
  const unit = (proof?.fields as Shape<"ProductVersionState"> | undefined)?.description?.unit;
  return unit && unit !== "unspecified" ? <p>{words().priceUnit(quantityText(1, unit))}</p> : null;
}
