import type { Shape } from "circula";

export type AnyLicence = Shape<"LicenceState"> & Shape<"GrantState">;

/** The stored status does not change when a term starts or ends. A direct grant stores only its early end. */
export function licenceStatus({ status = "active", terms, ended_at_s }: AnyLicence, nowMs: number): string {
  const hasPassed = (seconds = "0") => seconds !== "0" && Number(seconds) * 1000 <= nowMs;
  if (status === "terminated" || hasPassed(ended_at_s)) return "terminated";
  if (status === "ended" || hasPassed(terms?.to_s)) return "expired";
  return status === "conditional" || Number(terms?.from_s) * 1000 > nowMs ? "upcoming" : status;
}
