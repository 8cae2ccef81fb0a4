import { isEncryptedKey, isExternalKey, LedgerError, readKeyFile } from "circula";
import { InputError, readText } from "./input.ts";
import { words } from "./words.ts";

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

export async function decryptKey(
  { name, pem, isEncrypted }: KeyFile,
  passphrase: string,
): Promise<Uint8Array> {
  const say = words();
  if (isEncrypted && !passphrase) throw new InputError("passphrase", say.noPassphrase(name));
  try {
    return await readKeyFile(pem, passphrase);
  } catch (fault) {
    if (!(fault instanceof LedgerError)) throw fault;
    throw isEncrypted
      ? new InputError("passphrase", say.wrongPassphrase(name))
      : new InputError("keys", say.notAKey(name));
  }
}
