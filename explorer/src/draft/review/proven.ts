// Reads names from proven subjects. This directory is shared with verify.html, so it must not use the network.
import { isOrganisationCode, type JsonObject, parseObjectId, type Shape, toHex } from "circula";

/** Returns a subject only if its proof matches the trust policy. */
export type ProvenState = (subject: string) => { readonly fields: JsonObject } | undefined;

const fieldsIn = <Fields>(state: ProvenState, subject: string) =>
  (state(subject)?.fields ?? {}) as Partial<Fields>;

export const keyIn = (state: ProvenState, key: string) => fieldsIn<Shape<"KeyState">>(state, `key/${key}`);

function objectIn(state: ProvenState, text: string) {
  const { kind, id } = parseObjectId(text);
  return fieldsIn<{ product: string; currency: string }>(state, `${kind}/${toHex(id)}`);
}

export const currencyIn = (state: ProvenState, id: string) => objectIn(state, id).currency;

/** A listing, order, contract or agreement takes the name of its product. */
export function nameIn(state: ProvenState, id: string): string | undefined {
  if (isOrganisationCode(id)) return fieldsIn<Shape<"OrgState">>(state, `org/${id}`).profile?.name;
  const hex = toHex(parseObjectId(objectIn(state, id).product || id).id);
  return (
    fieldsIn<Shape<"ProductState">>(state, `product/${hex}`).title ??
    fieldsIn<Shape<"AssetState">>(state, `asset/${hex}`).description?.title
  );
}
