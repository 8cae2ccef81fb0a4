// Matches the requests in an organisation's inbox with the stages of selling.
import { objectText } from "circula";
import { createdBy } from "../draft/created.ts";
import { agreementIn, bodyOf, offerIn, recentRequests, type SignatureRequest } from "../draft/requests.ts";

export type StageRequest = SignatureRequest &
  NonNullable<ReturnType<typeof subjectOf>> & {
    /** A request for a standing offer accompanied this one for a listing. */
    readonly hasOffer: boolean;
  };

export async function loadRequests(oid: string, nowMs: number, signal: AbortSignal): Promise<StageRequest[]> {
  const requests = await recentRequests(oid, nowMs, signal);
  const offered = requests.map((request) => bodyOf(request, "StandingOffer")?.offer?.listing);
  return requests.flatMap((request) => {
    const subject = subjectOf(request);
    const hasOffer = offered.includes(objectText("listing", createdBy(request.record)));
    return subject ? [{ ...request, ...subject, hasOffer }] : [];
  });
}

function subjectOf(request: SignatureRequest) {
  const created = createdBy(request.record);
  const asset = bodyOf(request, "TitleApplication") ?? bodyOf(request, "AssetRegister");
  if (asset) return { stage: "data", title: objectText("asset", created) } as const;
  if (bodyOf(request, "Product")?.register)
    return { stage: "product", title: objectText("product", created) } as const;
  const attestation = bodyOf(request, "Attest");
  if (attestation?.compliance)
    return { stage: "assessment", title: attestation.scope?.subject ?? "" } as const;
  const split = agreementIn(request);
  if (split) return { stage: "split", title: split.product ?? "" } as const;
  const offer = offerIn(request);
  return offer && ({ stage: "listing", title: offer.product ?? "" } as const);
}
