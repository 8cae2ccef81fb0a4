// Uploads documents, and downloads them checked against their digests.

import { fileDigest } from "../file_digest.ts";
import { askPortal, fetchFromPortal, type Portal } from "../portal/client.ts";
import type { PortalDocument } from "../portal/types.ts";
import { fault } from "./fault.ts";
import type { Audience } from "./fields.ts";
import { containsPrivateKey } from "./private_key.ts";
import { words } from "./words.ts";

export interface Upload {
  readonly file: File;
  readonly audience: Audience;
  /** In hex, if the record's digest is salted. */
  readonly salt?: string | undefined;
}

/** A file that a form has read for a document field. */
export interface ChosenDocument extends Upload {
  readonly digest: string;
}

/** The way to a document. */
export interface Access {
  readonly portal: Portal;
  /** A subject key or "thread/ID". Without it, only the caller's uploads and those made for it are in reach. */
  readonly of?: string | undefined;
  /** An applicant's unregistered key. */
  readonly seed?: Uint8Array | undefined;
}

const nameBytes = 200;

/** The portal refuses some names that file systems allow. A long name loses its middle, and so keeps its extension. */
export function uploadName(name: string): string {
  const characters = Array.from(name.replaceAll(/[\p{Cc}/\\]|^\./gu, "_"));
  while (new TextEncoder().encode(characters.join("")).length > nameBytes)
    characters.splice(characters.length >> 1, 1);
  return characters.join("");
}

/** `signers` can open the document before any record contains it. */
export async function upload(
  portal: Portal,
  { file, audience, salt }: Upload,
  signers: readonly string[] = [],
): Promise<PortalDocument> {
  const say = words();
  if (file.size > portal.document_bytes) throw fault("TOO_LARGE", say.tooLarge(portal.document_bytes));
  // A browser cannot read a file that has changed since it was chosen, and would report that as a network failure.
  const bytes = await file.arrayBuffer().catch(() => Promise.reject(fault("UNREADABLE", say.unreadable)));
  if (containsPrivateKey(new TextDecoder().decode(bytes)))
    throw fault("PRIVATE_KEY", say.privateKey(file.name));
  const name = uploadName(file.name);
  const headers = { "Circula-File-Name": encodeURIComponent(name), ...(salt && { "Circula-Salt": salt }) };
  const query = new URLSearchParams({
    ...(audience === "restricted" && { restricted: "1" }),
    ...(signers.length > 0 && { for: signers.join(",") }),
  });
  return askPortal(portal, `/v1/documents?${query}`, {
    body: new Uint8Array(bytes),
    headers,
  });
}

/** Returns the file only if it matches the digest. */
export async function download({ digest, salt = "", name }: PortalDocument, { portal, of, seed }: Access) {
  const path = `/v1/documents/${digest}${of ? `?${new URLSearchParams({ of })}` : ""}`;
  const response = await fetchFromPortal(portal, path, {
    seed,
    about: of,
  });
  const bytes = await response.blob().catch(() => Promise.reject(fault("INTERRUPTED", words().interrupted)));
  const file = new File([bytes], uploadName(name ?? digest));
  if ((await fileDigest(file, { salt })) !== digest) throw fault("MISMATCH", words().mismatch);
  return file;
}
