// SM2 keys and signatures from an independent implementation.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Signer } from "../src/index.ts";

export const openssl = (line: string, input: string | Uint8Array = "", cwd?: string) =>
  execFileSync("openssl", line.split(" "), { input, cwd, stdio: "pipe" });

export const newSm2Pem = () => openssl("genpkey -algorithm SM2").toString();

/** Like a device, it has an uncompressed point and returns DER. */
export function opensslSigner(pem: string, identifier = "1234567812345678"): Signer {
  return {
    publicKey: new Uint8Array(openssl("pkey -pubout -outform DER", pem).subarray(-65)),
    sign(message) {
      const directory = mkdtempSync(join(tmpdir(), "circula-sm2-"));
      try {
        writeFileSync(join(directory, "key.pem"), pem);
        return openssl(`dgst -sm3 -sign key.pem -sigopt distid:${identifier}`, message, directory);
      } finally {
        rmSync(directory, { recursive: true });
      }
    },
  };
}
