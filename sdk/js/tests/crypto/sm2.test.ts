import { hexToBytes } from "@noble/hashes/utils.js";
import { expect, it } from "vitest";
import { concatBytes } from "../../src/crypto/bytes.ts";
import { der, integer, sequence } from "../../src/crypto/der.ts";
import { isMemberSignature } from "../../src/crypto/member_signature.ts";
import { signWithKey } from "../../src/records/signer.ts";
import { readOwnVectors } from "../vectors.ts";

type Case = Record<"name" | "public_key" | "message" | "signature", string> & { valid: boolean };

const cases = (readOwnVectors("sm2.json").cases as Case[]).map((one) => ({
  ...one,
  key: hexToBytes(one.public_key),
  message: hexToBytes(one.message),
  signature: hexToBytes(one.signature),
}));

it.each(cases)("follows the acceptance rule: $name", ({ signature, message, key, valid }) => {
  expect(isMemberSignature(signature, message, key)).toBe(valid);
});

function derInteger(bytes: Uint8Array): Uint8Array {
  const digits = bytes.subarray(bytes.findIndex(Boolean));
  return der(integer, new Uint8Array((digits[0] ?? 0) >> 7), digits);
}

it.each(cases.filter(({ valid }) => valid))(
  "converts a signer's DER and r || s: $name",
  async ({ signature, message, key }) => {
    const publicKey = concatBytes(signature.subarray(0, 1), key);
    const scalars = [signature.subarray(1, 33), signature.subarray(33)];
    for (const result of [concatBytes(...scalars), der(sequence, ...scalars.map(derInteger))])
      expect(await signWithKey(message, { publicKey, sign: () => result })).toEqual(signature);
  },
);
