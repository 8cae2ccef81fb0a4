// No exchange hosts personal data or grade 5.
import type { Shape } from "circula";
import { findHost } from "../../hosting/host.ts";
import { gradeOf, type Title } from "../../ledger/holdings.ts";
import { subjectFields } from "../../ledger/queries.ts";
import { isPersonal } from "../../ledger/security/protection.ts";
import type { Seller } from "../../selling/progress.ts";

export const isHostable = (grade: number, personalInformation: unknown) =>
  !(grade >= 5 || isPersonal(personalInformation));

/** The host for this title or, without one, for new data. */
export async function hostFor(seller: Seller, title: Title | undefined, signal: AbortSignal) {
  const host = await findHost(seller);
  if (!host || !title) return host;
  const protection = await subjectFields<Shape<"ProtectionState">>(`protection/${title.id}`, signal);
  return isHostable(gradeOf(title), protection?.personal_information) ? host : undefined;
}
