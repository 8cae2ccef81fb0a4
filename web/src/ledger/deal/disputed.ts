import type { Shape } from "circula";
import type { RelatedSubject } from "../../api_types.ts";
import { relatedTo } from "../queries.ts";

export type DisputeFields = Required<Omit<Shape<"DisputeState">, "document">> &
  Pick<Shape<"DisputeState">, "document">;
export type Dispute = RelatedSubject<DisputeFields>;

export const openDisputes = (oid: string, signal: AbortSignal) =>
  relatedTo<DisputeFields>(`org/${oid}`, ["dispute"], signal, { open: true });

/** The open dispute about a milestone or, without one, about any part of the contract. */
export const disputeAbout = (disputes: readonly Dispute[], contract: string, milestone?: number) =>
  disputes.find(
    ({ fields }) =>
      fields.status === "open" &&
      fields.contract === contract &&
      fields.milestone === (milestone ?? fields.milestone),
  );
