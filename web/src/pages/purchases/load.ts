import type { Answer, Shape } from "circula";
import { ask } from "../../api.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { licenceSides, type Pending, progressOf } from "../../deals/lists.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import type { AnyLicence } from "../../ledger/deal/licence.ts";
import { isSubscription } from "../../ledger/deal/subscription.ts";
import { ifReadable, readSubject, subjectFields, subjectsWithIds } from "../../ledger/queries.ts";
import { standingOf } from "../../ledger/standing.ts";
import { subjectKey } from "../../ledger/subject_address.ts";

export type Purchase = ReturnType<typeof purchasesOf>[number];
export type PurchaseSubject = RelatedSubject<AnyLicence> & {
  /** Its own, or all those of its subscription. */
  readonly contracts: readonly RelatedSubject<Contract>[];
};

/** The licences that the buyer holds, each with its contracts unless a holder granted it directly. */
export async function withContracts(
  oid: string,
  licences: readonly RelatedSubject<AnyLicence>[],
  signal: AbortSignal,
): Promise<PurchaseSubject[]> {
  const held = licences.filter(({ fields }) => fields.licensee === oid);
  const idsOf = ({ fields: { contract }, subscription }: RelatedSubject<AnyLicence>) =>
    subscription?.contracts ?? (contract ? [contract] : []);
  const found = await subjectsWithIds<Contract>("contract", [...new Set(held.flatMap(idsOf))], signal);
  const contracts = new Map(found.map((one) => [one.id, one]));
  return held.map((licence) => ({
    ...licence,
    contracts: idsOf(licence).flatMap((id) => contracts.get(id) ?? []),
  }));
}

/** A subscription appears once, as its newest contract that has delivered. */
export function purchasesOf(subjects: readonly PurchaseSubject[], pending: Pending) {
  return licenceSides(subjects, pending.oid).held.flatMap((licence, at) => {
    const id = licence.contract || licence.id;
    const contracts = (subjects[at]?.contracts ?? []).map((one) => ({
      ...one.fields,
      id: one.id,
      deal: one.deal,
      ...progressOf(one, pending),
    }));
    const contract =
      contracts.findLast(({ milestones: [first] }) => Number(first?.delivered_at_s)) ?? contracts[0];
    if (contract && contract.id !== id) return [];
    return [{ id, licence, contract, contracts, isCurrent: ["active", "upcoming"].includes(licence.status) }];
  });
}

/** What the buyer can get now, and in which form. */
export async function loadAccess({ id, licence, contract }: Purchase, signal: AbortSignal) {
  const { product, product_version, terms } = licence;
  const [answer, version, listing] = await Promise.all([
    ask<Answer<"listEntitlements">>(`/v1/entitlements?of=${subjectKey(id)}`, { signal }),
    product_version
      ? ifReadable(
          subjectFields<Shape<"ProductVersionState">>(`product/${product}/${product_version}`, signal),
        )
      : undefined,
    contract?.listing ? readSubject<{ status: string }>(`listing/${contract.listing}`, signal) : undefined,
  ]);
  const hasFiles = terms?.modes?.some((mode) => mode === "file" || mode === "report");
  const { unit, kind } = version?.description ?? {};
  const isApi = terms?.modes?.includes("api") && (!hasFiles || kind === "api");
  const form = isApi ? "api" : isSubscription(unit, terms?.modes) ? "subscription" : "file";
  return {
    entitlement: answer?.entitlements[0],
    form,
    isOnSale: listing && standingOf(listing) === "listed",
  } as const;
}
