// Reads names from proven subjects. This directory is shared with verify.html, so it must not use the network.

import { type JsonObject, type Shape, toHex } from "circula";
import { isOrganisationCode, parseObjectId } from "circula/internal";

/** Returns a subject only if its proof matches the trust policy. */
export type ProvenState = (subject: string) => { readonly fields: JsonObject } | undefined;

const fieldsIn = <Fields>(state: ProvenState, subject: string) =>
  (state(subject)?.fields ?? {}) as Partial<Fields>;

export const keyIn = (state: ProvenState, key: string) => fieldsIn<Shape<"KeyState">>(state, `key/${key}`);

interface Named {
  readonly product: string;
  readonly subject: string;
  readonly currency: string;
  readonly name: string;
  readonly payee: string;
  readonly terms: { readonly agent?: string };
  readonly content: Shape<"CatalogueContent">;
  readonly proposed: Shape<"CatalogueContent">;
}

function objectIn(state: ProvenState, text: string) {
  const { kind, id } = parseObjectId(text);
  return fieldsIn<Named>(state, `${kind}/${toHex(id)}`);
}

export const currencyIn = (state: ProvenState, id: string) => objectIn(state, id).currency;

/** An object without a name of its own, such as a contract or a pledge, takes that of its title, payee or agent. */
export function nameIn(state: ProvenState, id: string): string | undefined {
  if (isOrganisationCode(id)) return fieldsIn<Shape<"OrgState">>(state, `org/${id}`).profile?.name;
  const { name, content, proposed, product, subject, payee, terms } = objectIn(state, id);
  const party = id.startsWith("po-") ? payee : terms?.agent;
  if (party) return nameIn(state, party);
  const hex = toHex(parseObjectId(product || subject || id).id);
  return (
    name ??
    (content ?? proposed)?.name ??
    fieldsIn<Shape<"ProductState">>(state, `product/${hex}`).title ??
    fieldsIn<Shape<"AssetState">>(state, `asset/${hex}`).description?.title
  );
}
