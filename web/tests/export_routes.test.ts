import { expect, test } from "vitest";
import { minimumRoute, type Terms } from "../src/ledger/security/exports.ts";

const terms = {
  export_contract_persons: 100000,
  export_assessment_persons: 1000000,
  export_assessment_sensitive_persons: 10000,
} as Terms;

test.each([
  ["99999", "0", false, "exempt"],
  ["100000", "0", false, "contract"],
  ["0", "1", false, "contract"],
  ["999999", "9999", false, "contract"],
  ["1000000", "0", false, "assessment"],
  ["0", "10000", false, "assessment"],
  ["1", "0", true, "assessment"],
])(
  "%s persons and %s with sensitive data (critical: %s) require the route %s",
  (persons, sensitive_persons, critical_infrastructure, route) => {
    expect(minimumRoute({ persons, sensitive_persons, critical_infrastructure }, terms)).toBe(route);
  },
);
