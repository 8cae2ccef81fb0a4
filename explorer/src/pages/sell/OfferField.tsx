import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { useState } from "preact/hooks";
import { FieldError } from "../../components/Field.tsx";
import { words } from "./words.ts";

interface Props {
  readonly mistake: string | undefined;
  /** Gets the digest; the file stays here. */
  readonly take: (digest: string) => void;
}

const mostBytes = 64 * 1024 * 1024;

/** The terms that buyers accept with an order. */
export function OfferField({ mistake, take }: Props) {
  const [name, setName] = useState("");
  const [isTooLarge, setTooLarge] = useState(false);
  const say = words();
  const choose = async (file: File | undefined) => {
    if (!file) return;
    setTooLarge(file.size > mostBytes);
    if (file.size > mostBytes) return;
    take(bytesToHex(sha256(new Uint8Array(await file.arrayBuffer()))));
    setName(file.name);
  };
  return (
    <div class="field">
      <label class="file-field">
        {say.offer} <input type="file" onChange={({ currentTarget }) => choose(currentTarget.files?.[0])} />
        <span>{name || say.chooseOffer}</span>
      </label>
      <p class="quiet">{say.offerHow}</p>
      <FieldError>{isTooLarge ? say.mistakes.largeOffer : mistake}</FieldError>
    </div>
  );
}
