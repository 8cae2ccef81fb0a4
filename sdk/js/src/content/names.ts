// What organisations, data and keys are called, and whether certificates stand, for somebody who reads a file without a
// node. Nobody's word is taken: a name is one that a verified bundle shows, or genesis.
import { fromHex, toHex } from "../crypto/bytes.ts";
import {
  AssetState,
  CertificateState,
  type Genesis,
  KeyState,
  OrgState,
  ProductState,
} from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { objectText } from "../values/object_id.ts";

export interface ProvenCertificate extends CertificateState {
  readonly number: string;
  /** As of which that is proven. */
  readonly atMs: bigint;
}

export class Names {
  readonly #names = new Map<string, string>();
  readonly #ids = new Map<string, string>();
  readonly #owners = new Map<string, string>();
  readonly #certificates = new Map<string, ProvenCertificate>();

  /** Of an organisation by its code, of an asset or a product by the hex of its id. */
  nameOf(id: string): string | undefined {
    return this.#names.get(id);
  }

  /** "as-…" or "pd-…" for the hex of an id, whose bytes do not distinguish an asset from a product. */
  idOf(hex: string): string | undefined {
    return this.#ids.get(hex);
  }

  /** The code of the organisation whose key this is. */
  ownerOf(key: Uint8Array): string | undefined {
    return this.#owners.get(toHex(key));
  }

  /** By which the rights to an asset or a product were given. */
  certificateOf(id: string): ProvenCertificate | undefined {
    return [...this.#certificates.values()].find(({ asset }) => toHex(asset) === id);
  }

  addGenesis({ organisations }: Genesis): void {
    for (const { oid, profile, keys } of organisations) {
      if (profile) this.#names.set(oid, profile.name);
      for (const { public_key } of keys) this.#owners.set(toHex(public_key), oid);
    }
  }

  add({ subject, value, block }: BundleFacts): void {
    if (!value) return;
    const [kind, id = ""] = subject.split("/");
    const { content } = value;
    const name =
      contentAs(OrgState, content)?.profile?.name ??
      contentAs(AssetState, content)?.description?.title ??
      contentAs(ProductState, content)?.title;
    if (name !== undefined) this.#names.set(id, name);
    const bytes = fromHex(id);
    if (bytes && (kind === "asset" || kind === "product")) this.#ids.set(id, objectText(kind, bytes));
    const key = contentAs(KeyState, content);
    if (key) this.#owners.set(id, key.oid);
    const certificate = contentAs(CertificateState, content);
    // An older proof must not hide a later revocation.
    const isNewest = block.time_ms >= (this.#certificates.get(id)?.atMs ?? 0n);
    if (certificate && isNewest)
      this.#certificates.set(id, { ...certificate, number: id, atMs: block.time_ms });
  }
}
