// Whatever is changed in a file is found. That it accuses somebody must be proven: the changed file has its one form, so
// it is no damaged copy, and two values in it cannot both be true.
import { describe, expect, it } from "vitest";
import { proofText } from "../../src/proof/proof_text.ts";
import type { Verification } from "../../src/verify/verification.ts";
import { verify } from "../../src/verify/verify.ts";
import { edited } from "./edits.ts";
import { proofFile } from "./files.ts";

const policy = proofFile("policy.txt");

function hasOneForm(bytes: Uint8Array): boolean {
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    return proofText(JSON.parse(text)) === text;
  } catch {
    return false;
  }
}

function expectRefused(found: Verification, bytes: Uint8Array, place: string): void {
  const isProven = !found.contradicts || hasOneForm(bytes);
  if (found.verified || !isProven) expect({ place, ...found }).toBe("refused, and accused only with a proof");
}

const allBits = [0, 1, 2, 3, 4, 5, 6, 7];

describe("a file with a flipped bit", () => {
  // A signature costs a verification for each try, so each of its bytes has one bit flipped there.
  it.each([
    ["absence.bundle.json", "\\n\\n"],
    ["settled.receipt.json", "{"],
  ])("is refused, and accuses only with a proof: %s", { timeout: 120_000 }, (name, costly) => {
    const good = new TextEncoder().encode(proofFile(name));
    const allBitsUpTo = proofFile(name).indexOf(costly);
    good.forEach((byte, at) => {
      for (const bit of at <= allBitsUpTo ? allBits : [at % 8]) {
        const bytes = good.slice();
        bytes[at] = byte ^ (1 << bit);
        expectRefused(verify(bytes, policy), bytes, `bit ${bit} of byte ${at}`);
      }
    });
  });
});

/** The pointers to all texts in a file. */
function placesIn(value: unknown, at = ""): string[] {
  if (typeof value === "string") return [at];
  return Object.entries(value as object).flatMap(([name, member]) => placesIn(member, `${at}/${name}`));
}

describe("a file with a value changed, left out or in another's place", () => {
  it.each(["period.bundle.json", "withheld.receipt.json"])(
    "is refused, and accuses only with a proof: %s",
    { timeout: 120_000 },
    (name) => {
      const good = proofFile(name);
      const places = placesIn(JSON.parse(good));
      const document = JSON.parse(good);
      const valueAt = (place: string) =>
        place
          .split("/")
          .slice(1)
          .reduce((value, key) => value[key], document);
      places.forEach((at, i) => {
        const other = places[(i + 1) % places.length] ?? "";
        const value: string = valueAt(at);
        const edits = [
          { at, set: `${value.slice(1)}${value.slice(0, 1)}` },
          { at, set: "" },
          { at, remove: true },
          { at, copy: other },
        ] as const;
        for (const edit of edits) {
          const text = edited(good, [edit]);
          if (text === good) continue;
          expectRefused(verify(text, policy), new TextEncoder().encode(text), JSON.stringify(edit));
        }
      });
    },
  );
});
