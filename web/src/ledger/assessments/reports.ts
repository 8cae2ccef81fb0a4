// The attestations of a title or an organisation, with the earlier reports that they replaced.
import type { RelatedSubject } from "../../api_types.ts";
import type { AttestationFields } from "../attestation_forms.ts";
import { type History, historyOf } from "../history.ts";
import { relatedTo } from "../queries.ts";

export type Attestation = RelatedSubject<AttestationFields> &
  Report & {
    readonly history?: History<AttestationFields> | undefined;
  };

export interface Report {
  readonly subject: string;
  /** A replaced report comes from an effect, which omits default values. */
  readonly fields: AttestationFields;
  readonly isReplaced?: boolean;
  /** Its page checks the proofs of other reports, but not of this one. */
  readonly isUnverified?: boolean;
}

/** A page requests histories and proofs for at most this many attestations. */
export const detailedMax = 30;

/** Most important first. */
const displayedKinds = [
  "quality",
  "compliance",
  "valuation",
  "deidentification",
  "cdo",
  "credential",
  "conformity",
];

export const dimensions = [
  "conformance",
  "completeness",
  "accuracy",
  "consistency",
  "timeliness",
  "accessibility",
] as const;

export const scoresOf = ({ quality }: AttestationFields) =>
  dimensions.map((name) => quality?.[`${name}_ppm`] ?? 0);

export function statusOf({ fields, isReplaced }: Report, nowMs: number) {
  if (fields.revoked_by) return "revoked";
  if (isReplaced) return "replaced";
  return Number(fields.to_s) * 1000 <= nowMs ? "expired" : "valid";
}

/** False for the credentials of departments and operators. */
export const accreditsAssessor = ({ fields: { kind, scope } }: Report) =>
  kind === "credential" && scope?.activity !== "department" && scope?.activity !== "operator";

export const attestedId = ({ fields: { scope } }: Report) => scope?.subject || scope?.organisation || "";

/** All readable attestations that name the subject, whether as their object, client or issuer. */
export const relatedAttestations = (key: string, signal: AbortSignal) =>
  relatedTo<AttestationFields>(key, ["attestation", "filing"], signal);

/** `key` is "asset/as-…", "product/pd-…" or "org/…". */
export async function loadAttestations(key: string, signal: AbortSignal): Promise<Attestation[]> {
  const rank = ({ fields }: Report) => displayedKinds.indexOf(fields.kind ?? "");
  const shown = (await relatedAttestations(key, signal))
    .filter((one) => rank(one) >= 0 && key.endsWith(`/${attestedId(one)}`))
    .sort((a, b) => rank(a) - rank(b));
  return Promise.all(
    shown.map(async (one, index) =>
      index < detailedMax && one.version !== "1"
        ? { ...one, history: await historyOf<AttestationFields>(one.subject, signal) }
        : { ...one, isUnverified: index >= detailedMax },
    ),
  );
}

/** Newest first. A revocation repeats its report, so the effect before it is dropped. */
export function earlierReports({ subject, history }: Attestation): Report[] {
  return (history?.rows ?? [])
    .filter((_, index, rows) => index + 1 < rows.length && !rows[index + 1]?.fields.revoked_by)
    .map(({ fields }) => ({ subject, fields, isReplaced: true }))
    .reverse();
}
