import type { Shape } from "circula";
import { statusOf } from "../../ledger/assessments/reports.ts";
import type { AttestationFields } from "../../ledger/attestation_forms.ts";
import { ledgerTime } from "../../ledger/clock.ts";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import { type Offer, statusAt } from "../listing/offer.tsx";

export interface Entry {
  readonly id: string;
  readonly title: string;
  readonly offer: Offer;
  readonly details: Shape<"ListingDetails">;
  readonly product: Shape<"ProductDescription">;
  /** In force, for the listed version. */
  readonly attestations: readonly AttestationFields[];
  readonly supplier: Choice;
  readonly exchange: Choice;
}

export interface Choice {
  readonly value: string;
  readonly label: string;
}

/** Joins the current listings with their products, organisations and attestations, using one request per 1,000 subjects. */
export async function loadEntries(signal: AbortSignal): Promise<Entry[]> {
  const byId = async <Fields>(prefix: string) =>
    new Map((await publicSubjects<Fields>(prefix, signal)).map(({ id, fields }) => [id, fields]));
  const [listings, details, products, organisations, attestations] = await Promise.all([
    byId<Offer>("listing/"),
    byId<Entry["details"]>("listing_details/"),
    byId<Partial<Shape<"ProductState"> & Shape<"ProductVersionState">>>("product/"),
    byId<Shape<"OrgState">>("org/"),
    publicSubjects<AttestationFields>("attestation/", signal),
  ]);
  // Read last, so that a new listing does not appear to start in the future.
  const nowMs = await ledgerTime(signal);
  const attested = new Map<string, AttestationFields[]>();
  for (const { fields } of attestations.filter(
    (one) => one.fields.scope?.version && statusOf(one, nowMs) === "valid",
  )) {
    const version = `${fields.scope?.subject}/${fields.scope?.version}`;
    attested.set(version, [...(attested.get(version) ?? []), fields]);
  }
  const named = (oid = "") => ({ value: oid, label: organisations.get(oid)?.profile?.name ?? oid });
  return [...listings].flatMap(([id, offer]) => {
    const version = `${offer.product}/${offer.product_version}`;
    const product = products.get(version)?.description;
    if (!product || statusAt(offer, nowMs) !== "listed") return [];
    return {
      id,
      title: product.title ?? id,
      offer,
      details: details.get(id) ?? {},
      product,
      attestations: attested.get(version) ?? [],
      supplier: named(products.get(offer.product)?.maker),
      exchange: named(offer.exchange),
    };
  });
}
