// Links to the forms that act on an existing attestation.
import type { Shape } from "circula";
import { to } from "../address.ts";

export type AttestationFields = Shape<"AttestationState"> & { kind: string; issuer: string };

export const attestationIn = ({ kind, fields }: { kind: string; fields: object }) =>
  kind === "attestation" || kind === "filing" ? (fields as AttestationFields) : undefined;

/** The API's view includes default values. */
const scopeValues = ({ scope }: AttestationFields): Record<string, string> =>
  Object.fromEntries(
    Object.entries(scope ?? {})
      .filter(([, value]) => value && value !== "unspecified")
      .map(([name, value]) => [`scope.${name}`, String(value)]),
  );

export const revocationAddress = (attestation: AttestationFields) =>
  to("new", "attest revoke", { "revoke.kind": attestation.kind, ...scopeValues(attestation) });

/** Undefined if only an assessor or a regulator can issue this kind. */
export function renewalAddress(attestation: AttestationFields): string | undefined {
  const { kind } = attestation;
  if (kind === "cdo") return to("new", "attest cdo");
  return ["basis", "risk", "export"].includes(kind)
    ? to("new", `attest ${kind}`, scopeValues(attestation))
    : undefined;
}
