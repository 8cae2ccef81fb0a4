// What the proofs in a document show beside the answer: what organisations and objects are called, whose keys are whose,
// whether certificates stand, and when events were posted.

import { toHex } from "../crypto/bytes.ts";
import { AssetState, CertificateState, KeyState, OrgState, ProductState } from "../generated/messages.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { objectText } from "../values/object_id.ts";
import type { DocumentVersion } from "./parts.ts";
import type { Values } from "./texts.ts";
import { visibleText } from "./visible_text.ts";

export interface Certificate extends CertificateState {
  readonly number: string;
  /** Of when the rest speaks. */
  readonly atS: bigint;
}

export class Beside {
  readonly version: DocumentVersion;
  readonly timesMs = new Map<bigint, bigint>();
  readonly #organisations = new Map<string, string>();
  /** By the id without its prefix, which says whether it is an asset's or a product's. */
  readonly #objects = new Map<string, { readonly id: string; readonly title: string }>();
  readonly #keys = new Map<string, string>();
  readonly #certificates = new Map<string, Certificate>();

  constructor(version: DocumentVersion) {
    this.version = version;
  }

  /** Of several proofs about the same the last counts. */
  add(facts: BundleFacts): void {
    for (const { entry, timeMs } of facts.events) if (timeMs !== undefined) this.timesMs.set(entry, timeMs);
    if (!facts.value) return;
    const { content } = facts.value;
    const id = facts.subject.slice(facts.subject.indexOf("/") + 1);
    const profile = contentAs(OrgState, content)?.profile;
    if (profile) this.#organisations.set(id, profile.name);
    const owner = contentAs(KeyState, content)?.oid;
    if (owner) this.#keys.set(id, owner);
    const asset = contentAs(AssetState, content);
    if (asset) this.#addObject("asset", id, asset.description?.title);
    const product = contentAs(ProductState, content);
    if (product) this.#addObject("product", id, product.title);
    const state = contentAs(CertificateState, content);
    if (state) this.#addCertificate({ ...state, number: id, atS: facts.block.time_ms / 1000n });
  }

  /** `id` of an organisation or an object; without a name where no proof shows one. */
  named(id: string): Values {
    const object = this.#objects.get(withoutPrefix(id));
    const name = visibleText((object ? object.title : this.#organisations.get(id)) ?? "");
    return { id: object?.id ?? id, ...(name && { name }) };
  }

  /** Whoever has signed, or the key where nobody proves whose it is. */
  signer(key: Uint8Array): Values {
    const owner = this.#keys.get(toHex(key));
    return owner ? this.named(owner) : { id: toHex(key) };
  }

  /** The first one by number, by which the rights to an asset or a product were given. */
  certificateOf(object: string): Certificate | undefined {
    return [...this.#certificates.values()]
      .filter(({ asset }) => withoutPrefix(objectText("asset", asset)) === withoutPrefix(object))
      .sort((a, b) => (a.number < b.number ? -1 : 1))[0];
  }

  #addObject(kind: "asset" | "product", hex: string, title = ""): void {
    const bytes =
      /^[0-9a-f]{32}$/.test(hex) && Uint8Array.from(hex.match(/../g) ?? [], (two) => Number(`0x${two}`));
    if (!bytes) return; // a version of it
    const id = objectText(kind, bytes);
    const known = this.#objects.get(withoutPrefix(id));
    this.#objects.set(withoutPrefix(id), { id, title: title || (known?.title ?? "") });
  }

  #addCertificate(certificate: Certificate): void {
    const known = this.#certificates.get(certificate.number);
    if (!known || known.atS < certificate.atS) this.#certificates.set(certificate.number, certificate);
  }
}

/** "" of what is no id of an asset or a product. */
const withoutPrefix = (id: string) => /^(?:as|pd)-(.+)$/.exec(id)?.[1] ?? "";

export const isRevoked = ({ revoked, revoked_at_s, atS }: Certificate) => revoked && revoked_at_s <= atS;
export const isInForce = (certificate: Certificate) =>
  !isRevoked(certificate) && certificate.atS < certificate.valid_to_s;
