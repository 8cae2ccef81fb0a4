import { expect, test } from "vitest";
import { checkConfigurationStep } from "../../src/finality/configuration.ts";
import { Configuration } from "../../src/generated/messages.ts";
import { encode } from "../../src/wire/message.ts";

const approval = { officer: new Uint8Array(32).fill(1), signature: new Uint8Array(64).fill(2) };

function upgrade(from: number, to: number): Configuration {
  const rules = { number: from, program: "0.3.0", from_ms: 1n, approvals: [] };
  const next = { members: [], rules: { ...rules, number: to, approvals: from === 1 ? [approval] : [] } };
  return checkConfigurationStep({ members: [], ...(from > 1 && { rules }) }, encode(Configuration, next));
}

test("only the upgrade from rules 1 may skip a version", () => {
  expect(upgrade(1, 2).rules?.number).toBe(2);
  expect(upgrade(1, 3).rules?.number).toBe(3);
  expect(upgrade(2, 3).rules?.number).toBe(3);
  expect(() => upgrade(2, 4)).toThrow("next rules version");
  expect(() => upgrade(1, 0)).toThrow("next rules version");
});
