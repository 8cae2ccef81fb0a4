import { createPrivateKey } from "node:crypto";
import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, it, vi } from "vitest";
import { toHex } from "../../src/crypto/bytes.ts";
import { publicKey } from "../../src/crypto/ed25519.ts";
import { isEncryptedKey, readAllKeys, readKeyFile, writeKeyFile } from "../../src/records/key_file.ts";

// RFC 8410, sections 10.3 and 10.1.
const example = `-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEINTuctv5E1hK1bbY8fdp+K06/nwoy/HU++CXqI9EdVhC
-----END PRIVATE KEY-----
`;
const publicHex = "19bf44096984cdfe8541bac167dc3b96c85086aa30b6b6cb0c5c38ad703166e1";

const encrypted = `-----BEGIN ENCRYPTED PRIVATE KEY-----
MIGkMGAGCSqGSIb3DQEFDTBTMDIGCSqGSIb3DQEFDDAlBBBLhRA+qX6N9KrnFw9k
IfXMAgMJJ8AwDAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEENI9K9yHQGo2mHDv
0/GZ+rMEQMLtDq4nrmZo2Z4pdZSe17xRdr3MC8CiKHnCUQeT8kMTZ5lFH7pKskaP
6EALRVX2nITT3cxlZC19QZL57KklAzI=
-----END ENCRYPTED PRIVATE KEY-----
`;
const encryptedPublicHex = "abe9ae10bbfa82ce85301834eacd431dd46e700cc33618c00660dfa7b4a4077e";

describe("key files", () => {
  it("are read as RFC 8410 has them", async () => {
    expect(toHex(publicKey(await readKeyFile(example)))).toBe(publicHex);
    expect(isEncryptedKey(example)).toBe(false);
  });

  it.each(["aes-256-cbc", "aes-128-cbc"])(
    "encrypted with %s open with their passphrase only",
    async (cipher) => {
      const options = { type: "pkcs8", format: "pem", cipher, passphrase: "korrekt 马" } as const;
      const pem = createPrivateKey(example).export(options).toString();
      expect(isEncryptedKey(pem)).toBe(true);
      expect(toHex(publicKey(await readKeyFile(pem, "korrekt 马")))).toBe(publicHex);
      await expect(readKeyFile(pem, "wrong")).rejects.toThrow("the passphrase does not open it");
      await expect(readKeyFile(pem)).rejects.toThrow("a passphrase is needed");
    },
  );

  it("of `circula key new --encrypt` open, too, and where there is no WebCrypto", async () => {
    vi.stubGlobal("crypto", undefined);
    try {
      expect(toHex(publicKey(await readKeyFile(encrypted, "correct horse")))).toBe(encryptedPublicHex);
    } finally {
      vi.unstubAllGlobals();
    }
  });

  it("are written as blocks that OpenSSL reads", async () => {
    const keys = ["officer", "cdo"].map((usage, at) => ({ usage, seed: new Uint8Array(32).fill(at + 1) }));
    const pem = await writeKeyFile(keys, "korrekt 马");
    const seedIn = (key: string) =>
      createPrivateKey({ key, passphrase: "korrekt 马" }).export({ format: "jwk" }).d;
    expect(pem.split("\n\n").map(seedIn)).toEqual(
      keys.map(({ seed }) => Buffer.from(seed).toString("base64url")),
    );
    expect(await readAllKeys(pem.replaceAll("\n", "\r\n"), "korrekt 马")).toEqual(keys);
    await expect(writeKeyFile(keys, "")).rejects.toThrow("a passphrase is needed");
  });

  it("with several keys are read whole or not at all", async () => {
    const withPublic = example + example.replaceAll("PRIVATE", "PUBLIC");
    expect(await readAllKeys(withPublic)).toEqual([{ seed: await readKeyFile(example) }]);
    expect(await readAllKeys(example + example)).toHaveLength(2);
    await expect(readAllKeys(example + example.slice(0, 60))).rejects.toThrow("missing PEM block");
  });

  const body = example.split("\n")[1] ?? "";
  it.each([
    ["missing PEM block", ""],
    ["expected PRIVATE KEY, found PUBLIC KEY", example.replaceAll("PRIVATE", "PUBLIC")],
    ["not PKCS#8", example.replace(body, "AAAA")],
    ["cut short", example.replace(body, body.slice(0, 60))],
    ["expected an Ed25519 or SM2 key", example.replace("K2Vw", "K2Vu")],
    ["more than 16384 characters", "x".repeat(20_000)],
  ])("are refused: %s", async (why, pem) => {
    await expect(readKeyFile(pem)).rejects.toThrow(why);
    await expect(readKeyFile(pem)).rejects.toMatchObject({ code: "E_KEY_FILE" });
  });

  it("cannot ask for hours of work", async () => {
    const der = toHex(Buffer.from(encrypted.replaceAll(/-----.*-----|\n/g, ""), "base64"));
    expect(der).toContain("02030927c0"); // 600,000 rounds
    const more = Buffer.from(hexToBytes(der.replace("02030927c0", "02037fffff"))).toString("base64");
    const pem = `-----BEGIN ENCRYPTED PRIVATE KEY-----\n${more}\n-----END ENCRYPTED PRIVATE KEY-----`;
    await expect(readKeyFile(pem, "correct horse")).rejects.toThrow("asks for 8388607 rounds");
  });
});
