import type { Shape } from "circula";
import standard from "../../../../definitions/contract_defaults.json";

interface Offer {
  readonly details?: Shape<"ListingDetails"> | undefined;
  readonly ordered?: Shape<"ProductDescription"> | undefined;
  readonly isMetered?: boolean;
}

/** The delivery methods of a standard contract. */
export function offeredModes({ details, ordered, isMetered }: Offer): readonly string[] {
  if (isMetered) return [standard.modes.tariff];
  if (details?.modes?.length) return details.modes;
  // A file would hand over the data that such a product keeps hidden, so the seller must choose.
  if (ordered?.kind === "privacy_compute") return [];
  return [standard.modes[ordered?.kind === "api" ? "api" : "file"]];
}
