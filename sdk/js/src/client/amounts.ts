// Amounts in responses. BigInt() and Number() read "", false and [] as 0, and `?? 0` does so for null.
import { LedgerError } from "../values/problem.ts";

export function requiredAmount<Fields>(fields: Fields | undefined, field: keyof Fields & string): bigint {
  const value = fields?.[field];
  const isText = typeof value === "string" && /^-?\d+$/.test(value);
  if (isText || Number.isSafeInteger(value)) return BigInt(String(value));
  const found = JSON.stringify(value)?.slice(0, 40) ?? "nothing";
  throw new LedgerError("E_FORMAT", `expected an amount in the response, found ${found}`, field);
}

/** Throws if any amount is malformed. Only the caller knows whether an absent one is an omitted Protobuf default. */
export function checkAmounts(json: unknown): void {
  if (typeof json !== "object" || json === null) return;
  for (const [name, value] of Object.entries(json)) {
    const isObject = value && typeof value === "object" && !Array.isArray(value); // in reports and openapi.json
    if (/_(minor|micros)$/.test(name) && !isObject) requiredAmount({ [name]: value }, name);
    else checkAmounts(value);
  }
}
