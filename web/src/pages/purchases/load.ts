import type { Answer, Shape } from "circula";
import { ask } from "../../api.ts";
import { isSubscription } from "../../ledger/deal/subscription.ts";
import { ifReadable, subjectFields, unless } from "../../ledger/queries.ts";
import { subjectKey } from "../../ledger/subject_address.ts";
import { loadLicences, loadOrders } from "../orders/load.ts";

export type Purchase = Awaited<ReturnType<typeof loadPurchases>>[number];

/** One for each licence that the buyer holds, with its contract unless a holder granted it directly. */
export async function loadPurchases(oid: string, signal: AbortSignal) {
  const [{ purchases }, { held }] = await Promise.all([loadOrders(oid, signal), loadLicences(oid, signal)]);
  const contracts = new Map(
    purchases.flatMap((row) => ("milestones" in row ? [[row.id, row] as const] : [])),
  );
  return held
    .map((licence) => ({
      id: licence.contract || licence.id,
      licence,
      contract: contracts.get(licence.contract ?? ""),
      isCurrent: ["active", "upcoming"].includes(licence.status),
    }))
    .sort((a, b) => Number(b.contract?.signed_at_s ?? 0) - Number(a.contract?.signed_at_s ?? 0));
}

/** What the buyer can get now, and in which form. */
export async function loadAccess({ id, licence }: Purchase, signal: AbortSignal) {
  const { product, product_version, terms } = licence;
  const [answer, version] = await Promise.all([
    unless("E_NO_ROUTE")(
      ask<Answer<"listEntitlements">>(`/v1/entitlements?of=${subjectKey(id)}`, { signal }),
    ),
    product_version
      ? ifReadable(
          subjectFields<Shape<"ProductVersionState">>(`product/${product}/${product_version}`, signal),
        )
      : undefined,
  ]);
  const hasFiles = terms?.modes?.some((mode) => mode === "file" || mode === "report");
  const { unit, kind } = version?.description ?? {};
  const isApi = terms?.modes?.includes("api") && (!hasFiles || kind === "api");
  const form = isApi ? "api" : isSubscription(unit, terms?.modes) ? "subscription" : "file";
  return { entitlement: answer?.entitlements[0], form } as const;
}
