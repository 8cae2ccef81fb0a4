// The responses to missing attestations and to duties.
import type { Item } from "./items.ts";
import type { Responder } from "./response.ts";

export const scopeOf = ({ next }: Item): Record<string, string> =>
  Object.fromEntries(Object.entries(next.scope ?? {}).map(([name, value]) => [`scope.${name}`, value]));

const erasure: Responder = ({ id, kind, next: { occasion = "" } }) => {
  const fixed = {
    // A reported deal has no licence subject, but its id takes the licence's place.
    [kind === "grant" ? "scope.grant" : "scope.licence"]: id.replace(/^ct-/, "lc-"),
    "scope.reg_order": occasion.startsWith("ro-") ? occasion : "",
    "scope.asset": occasion.startsWith("as-") ? occasion : "",
  };
  return [{ name: "erasure", kind: "attest erasure", fixed, each: ["document"], more: ["note"] }];
};

const more = ["to_s", "note"];

export const securityResponders: Readonly<Record<string, Responder>> = {
  attest_basis: (item) => [
    {
      name: "basis",
      kind: "attest basis",
      fixed: scopeOf(item),
      each: ["basis.ground", "basis.persons", "basis.purposes", "document"],
      more,
    },
  ],
  // Only an assessor can fill this in. It links the task to the assessor's signature request.
  attest_deidentification: (item) => [
    { name: "deidentification", kind: "attest deidentification", fixed: scopeOf(item), each: ["document"] },
  ],
  attest_risk: (item) => [
    { name: "risk", kind: "attest risk", fixed: scopeOf(item), each: ["document"], more },
  ],
  attest_export: (item) => [
    {
      kind: "attest export",
      fixed: scopeOf(item),
      each: ["export.route", ...(item.isPersonal ? ["export.persons"] : []), "document"],
      more: ["export.critical_infrastructure"],
    },
  ],
  assess_risk: ({ next }) => [
    {
      name: "yearlyRisk",
      kind: "attest yearly-risk",
      fixed: { "scope.organisation": next.actors[0], "scope.year": next.occasion },
      each: ["document"],
      more: ["note"],
    },
  ],
  erase_after_licence: erasure,
  erase_after_recall: erasure,
  erase_after_withdrawal: erasure,
};
