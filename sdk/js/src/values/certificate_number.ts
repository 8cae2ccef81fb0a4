// Numbers of certificates: "FJ-2023-000042-C", and of trade certificates since rules 2 "FJ-2023-000042-7K3QXW-K"
// (docs/reference/formats.md, section 9).
import { checkCharacter } from "./organisation_code.ts";
import { LedgerError } from "./problem.ts";

export interface CertificateNumber {
  registrarCode: string;
  year: number;
  serial: number;
  /** The unpredictable part of a trade certificate: 6 characters under rules 2, 13 from rules 3; otherwise empty. */
  mark: string;
}

// The serial has six digits, and more only when it takes them.
const form = /^([0-9A-Z]{2,8})-([1-9]\d{3})-(\d{6}|[1-9]\d{6,8})-(?:([0-9A-Z]{6}|[0-9A-Z]{13})-)?([0-9A-Z])$/;

export function parseCertificateNumber(text: string): CertificateNumber {
  const [, registrarCode = "", year = "", serial = "", mark = "", check] = form.exec(text) ?? [];
  if (check === undefined || Number(serial) === 0) {
    throw new LedgerError(
      "E_CERT_NO",
      `expected a certificate number such as FJ-2023-000042-C or FJ-2023-000042-7K3QXW-K, found "${text}"`,
    );
  }
  if (check !== checkCharacter(registrarCode + year + serial + mark)) {
    throw new LedgerError("E_CERT_NO", `${text}: the check character or another character is mistyped`);
  }
  return { registrarCode, year: Number(year), serial: Number(serial), mark };
}

export function certificateText({ registrarCode, year, serial, mark }: CertificateNumber): string {
  const parts = [registrarCode, String(year), String(serial).padStart(6, "0"), ...(mark ? [mark] : [])];
  const text = [...parts, checkCharacter(parts.join(""))].join("-");
  parseCertificateNumber(text);
  return text;
}
