import { LedgerError, publicKey, readAllKeys, toHex } from "circula";
import { isEncryptedKey, isExternalKey } from "circula/internal";
import { applicationIn } from "./backup.ts";
import { InputError, readText } from "./input.ts";
import type { NewKey } from "./keys.ts";
import { usages, words } from "./words.ts";

export interface KeyFile {
  readonly name: string;
  readonly pem: string;
  readonly isEncrypted: boolean;
}

const maxFiles = 16;
const maxBytes = 16 * 1024;

export async function readKeyFiles(files: readonly File[]): Promise<KeyFile[]> {
  if (files.length > maxFiles) throw new InputError("keys", words().tooManyFiles(maxFiles));
  return Promise.all(files.map(readOne));
}

async function readOne(file: File): Promise<KeyFile> {
  const { name } = file;
  const pem = (await readText(file, maxBytes)) ?? "";
  if (isExternalKey(pem)) throw new InputError("keys", words().externalKey(name));
  const isPublic = !pem.includes("PRIVATE KEY") && (/\.pub$/i.test(name) || pem.includes("PUBLIC KEY"));
  if (isPublic) throw new InputError("keys", words().publicKey(name));
  try {
    return { name, pem, isEncrypted: isEncryptedKey(pem) };
  } catch {
    throw new InputError("keys", words().notAKey(name));
  }
}

export async function decryptKeys(
  { name, pem, isEncrypted }: KeyFile,
  passphrase: string,
): Promise<NewKey[]> {
  const say = words();
  if (isEncrypted && !passphrase) throw new InputError("passphrase", say.noPassphrase(name));
  try {
    const stored = await readAllKeys(pem, passphrase);
    // The command line names key files after their usage, such as finance-2.pem.
    const named = stored.length === 1 ? /^[a-z]+/.exec(name.toLowerCase())?.[0] : undefined;
    return stored.map(({ seed, usage = named }) => ({
      key: toHex(publicKey(seed)),
      seed,
      fileName: name,
      usage: usages.find((known) => known === usage),
      application: applicationIn(pem),
    }));
  } catch (fault) {
    if (!(fault instanceof LedgerError)) throw fault;
    throw isEncrypted
      ? new InputError("passphrase", say.wrongPassphrase(name))
      : new InputError("keys", say.notAKey(name));
  }
}
