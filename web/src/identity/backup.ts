// Creates the keys of an application, and the file that the applicant keeps.

import { newSeed, publicKey, type SignatureScheme, toHex, writeKeyFile } from "circula";
import type { NewApplication } from "../portal/types.ts";
import type { NewKey } from "./keys.ts";

export type ApplicationKind = NewApplication["kind"];

export interface Backup {
  readonly fileName: string;
  readonly text: string;
  readonly keys: readonly NewKey[];
}

/** The kind of application that a backup was created for. Undefined for other key files. */
export const applicationIn = (pem: string) =>
  /^Application: (join|key|recovery)\s*$/m.exec(pem)?.[1] as ApplicationKind | undefined;

export async function createBackup(
  application: ApplicationKind,
  usages: readonly string[],
  scheme: SignatureScheme,
  passphrase: string,
): Promise<Backup> {
  const stored = usages.map((usage) => ({ usage, seed: newSeed(scheme) }));
  const keys = stored.map((one) => ({ ...one, key: toHex(publicKey(one.seed)), application }));
  // The suffix keeps a second backup from replacing the first.
  const fileName = `circula-${usages.length > 1 ? "keys" : usages[0]}-${keys[0]?.key.slice(0, 6)}.pem`;
  const heading = `Circula key backup. Keep it secret.\nApplication: ${application}\n\n`;
  return {
    fileName,
    text: heading + (await writeKeyFile(stored, passphrase)),
    keys: keys.map((key) => ({ ...key, fileName })),
  };
}
