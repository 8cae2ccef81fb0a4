// Codes of organisations (`oid`): the 18 characters of GB 32100, or "lei:" and a Legal Entity Identifier. Only the form
// and the check characters are judged.
import { LedgerError } from "./problem.ts";

export const gb32100Alphabet = "0123456789ABCDEFGHJKLMNPQRTUWXY";

/** The check character over all of `text`; undefined when a character is not of the alphabet. */
export function checkCharacter(text: string): string | undefined {
  let sum = 0;
  let weight = 1;
  for (const character of text) {
    const value = gb32100Alphabet.indexOf(character);
    if (value < 0) return undefined;
    sum = (sum + value * weight) % 31;
    weight = (weight * 3) % 31;
  }
  return gb32100Alphabet[(31 - sum) % 31];
}

const isCreditCode = (text: string) => text.length === 18 && checkCharacter(text.slice(0, 17)) === text[17];

// ISO 17442: with A = 10 to Z = 35 written out, the whole number is 1 modulo 97.
function isLegalEntityIdentifier(text: string): boolean {
  if (!/^[0-9A-Z]{18}[0-9]{2}$/.test(text)) return false;
  const digits = Array.from(text, (character) => Number.parseInt(character, 36)).join("");
  return BigInt(digits) % 97n === 1n;
}

export function isOrganisationCode(oid: string): boolean {
  return oid.startsWith("lei:") ? isLegalEntityIdentifier(oid.slice(4)) : isCreditCode(oid);
}

export function checkOrganisationCode(oid: string): string {
  if (isOrganisationCode(oid)) return oid;
  const expected = oid.length === 18 ? checkCharacter(oid.slice(0, 17)) : undefined;
  throw new LedgerError(
    "E_USCC",
    expected === undefined
      ? `expected an 18-character unified social credit code (GB 32100), or lei: followed by a 20-character LEI, found "${oid}"`
      : `${oid}: the check character or another character is mistyped (expected check character ${expected})`,
  );
}
