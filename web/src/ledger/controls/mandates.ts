import type { Shape } from "circula";
import type { RelatedSubject } from "../../api_types.ts";
import { relatedTo } from "../queries.ts";

export type Mandate = RelatedSubject<
  Required<Shape<"MandateState">> & { readonly terms: Required<Shape<"MandateTerms">> }
>;

/** The mandates that the organisation has granted or received, as far as the reader may see them. */
export const mandatesOf = (oid: string, signal: AbortSignal, open = false) =>
  relatedTo<Mandate["fields"]>(`org/${oid}`, ["mandate"], signal, { open });

export const remainingMinor = ({ fields }: Mandate) =>
  BigInt(fields.terms.total_limit_minor) - BigInt(fields.used_minor);

/** The status of a mandate or an appointment. */
export function statusAt(nowMs: number, endS: string | undefined, revokedBy: string | undefined) {
  if (revokedBy) return "revoked";
  return Number(endS) * 1000 > nowMs ? "active" : "expired";
}

export const mandateStatus = ({ fields }: Mandate, nowMs: number) =>
  statusAt(nowMs, fields.terms.to_s, fields.revoked_by);
