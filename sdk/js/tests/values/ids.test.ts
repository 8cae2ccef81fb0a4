import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, it } from "vitest";
import { objectKinds } from "../../src/generated/values.ts";
import { certificateText, parseCertificateNumber } from "../../src/values/certificate_number.ts";
import { type ObjectKind, objectId, objectText, parseObjectId } from "../../src/values/object_id.ts";
import { checkOrganisationCode, isOrganisationCode } from "../../src/values/organisation_code.ts";
import { golden } from "../vectors.ts";

const { ids } = golden;

describe("ids of objects", () => {
  const bytes = hexToBytes(ids.object);

  it("are written as in the vectors, for every kind, and read back", () => {
    const kinds = Object.keys(objectKinds) as ObjectKind[];
    expect(kinds.map((kind) => objectText(kind, bytes))).toEqual(ids.objects);
    expect(ids.objects.map(parseObjectId)).toEqual(kinds.map((kind) => ({ kind, id: bytes })));
  });

  it("have one way of writing", () => {
    const text = ids.objects[0];
    for (const other of [
      text.toUpperCase(),
      ` ${text}`,
      text.slice(0, -1),
      `${text}0`,
      text.replace("as", "xx"),
    ]) {
      expect(() => parseObjectId(other), other).toThrow("an object id such as as-...");
    }
    // The two bits that fill the last character.
    expect(() => parseObjectId(`${text.slice(0, -1)}9`)).toThrow("an object id");
    expect(() => objectId("contract", text)).toThrow("an id that starts with ct-");
  });
});

describe("codes of organisations", () => {
  it("are those of the vectors, and no other character fits", () => {
    for (const oid of ids.oids) {
      expect(checkOrganisationCode(oid)).toBe(oid);
      for (let at = 0; at < oid.length; ++at) {
        const other = oid[at] === "7" ? "8" : "7";
        expect(isOrganisationCode(oid.slice(0, at) + other + oid.slice(at + 1)), `${oid} at ${at}`).toBe(
          false,
        );
      }
    }
  });

  it("may be Legal Entity Identifiers", () => {
    expect(isOrganisationCode("lei:506700GE1G29325QX363")).toBe(true); // of the Global LEI Foundation
    expect(isOrganisationCode("lei:506700GE1G29325QX336")).toBe(false);
    expect(isOrganisationCode("506700GE1G29325QX363")).toBe(false);
  });

  it("are refused with the character that is expected", () => {
    expect(() => checkOrganisationCode(`${ids.oids[0].slice(0, -1)}7`)).toThrow("expected check character 8");
  });
});

describe("numbers of certificates", () => {
  it("are written and read as in the vectors", () => {
    for (const { code, year, serial, number } of ids.certificates) {
      const parts = { registrarCode: code, year, serial, mark: "" };
      expect(certificateText(parts)).toBe(number);
      expect(parseCertificateNumber(number)).toEqual(parts);
    }
    const { number } = ids.trade_certificate;
    expect(certificateText(parseCertificateNumber(number))).toBe(number);
  });

  it("accept the 13-character mark of rules 3", () => {
    const parts = parseCertificateNumber("FJ-2023-000042-19PEH1R64J5UP-W");
    expect(parts.mark).toBe("19PEH1R64J5UP");
    expect(() => certificateText({ ...parts, mark: parts.mark.slice(1) })).toThrow(/such as/);
  });

  it.each(["FJ-2023-000042-D", "FJ-2023-000043-C", "FJ-2023-42-C", "fj-2023-000042-C", "FJ-2023-000000-C"])(
    "are not %s",
    (number) => {
      expect(() => parseCertificateNumber(number)).toThrow(/such as|mistyped/);
    },
  );
});
