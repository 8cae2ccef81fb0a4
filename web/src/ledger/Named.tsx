import { objectText } from "circula";
import { fromHex } from "circula/internal";
import { Id } from "../components/Id.tsx";
import { UserText } from "../components/UserText.tsx";

/** What ids are called, as far as that is known already: those of `Names` in the SDK are proven. */
export interface KnownNames {
  /** Of an organisation by its code, of an asset or a product by the hex of its id. */
  nameOf(id: string): string | undefined;
  /** "as-…" or "pd-…" for the hex of an id. */
  idOf?(hex: string): string | undefined;
}

/** The id of a sold asset or product. It has no prefix if the names do not show which of the two it is. */
export function soldId(hex: string, names: KnownNames): string {
  const id = fromHex(hex);
  return names.idOf?.(hex) ?? (id?.length === 16 ? objectText("product", id).slice("pd-".length) : "");
}

interface Props {
  /** The code of an organisation, or the id of an asset or a product in hex. */
  readonly id: string;
  readonly names: KnownNames;
  /** The id as people write it, where that is another text. */
  readonly text?: string | undefined;
}

/** The name that something has in the ledger, or its id where no proof names it. */
export function Named({ id, names, text = id }: Props) {
  const name = names.nameOf(id);
  return name === undefined ? <Id value={text} /> : <UserText text={name} most={80} />;
}
