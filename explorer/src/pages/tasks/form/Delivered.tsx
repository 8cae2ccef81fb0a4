import { addressDigest, LedgerError, type Shape, toHex } from "circula";
import { useState } from "preact/hooks";
import { count } from "../../../amount.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Facts } from "../../../components/Facts.tsx";
import { Field } from "../../../components/Field.tsx";
import { FileCheck } from "../../../components/FileCheck.tsx";
import { words } from "./words.ts";

interface Props {
  readonly of: Shape<"DeliveryComplete">;
  /** Called after each check, with an empty text for a match. */
  readonly onWarning: (text: string) => void;
}

/** The ledger stores only a delivery's digest, so the buyer compares it with the file or address received. */
export function Delivered({ of: { content, endpoint, size_bytes, rows }, onWarning }: Props) {
  const say = words().delivery;
  return (
    <>
      <h3>{content ? say.file : say.access}</h3>
      <p class="quiet">{say.where}</p>
      <Facts
        rows={[
          [say.size, size_bytes && count(size_bytes)],
          [say.rows, rows && count(rows)],
        ]}
      />
      {(content?.salted || endpoint?.salted) && <p class="quiet">{say.salted}</p>}
      {content?.digest && !content.salted && (
        <FileCheck
          label={say.checkFile}
          hint={say.checkFileHint}
          matches={new Map([[content.digest, say.fileMatches]])}
          mismatch={say.fileDiffers}
          onChecked={(matches) => onWarning(matches ? "" : say.fileDiffers)}
        />
      )}
      {endpoint?.digest && !endpoint.salted && (
        <AddressCheck digest={endpoint.digest} onWarning={onWarning} />
      )}
    </>
  );
}

function hasDigest(address: string, digest: string): boolean {
  try {
    return toHex(addressDigest(address).digest) === digest;
  } catch (fault) {
    if (fault instanceof LedgerError) return false;
    throw fault;
  }
}

function AddressCheck({ digest, onWarning }: { digest: string } & Pick<Props, "onWarning">) {
  const say = words().delivery;
  const [address, setAddress] = useState("");
  const check = (typed: string) => {
    setAddress(typed);
    onWarning(!typed || hasDigest(typed, digest) ? "" : say.addressDiffers);
  };
  const matches = hasDigest(address, digest);
  return (
    <>
      <Field label={say.checkAddress}>
        <input maxLength={2000} value={address} onInput={(event) => check(event.currentTarget.value)} />
      </Field>
      {address && (
        <Banner tone={matches ? "valid" : "warning"}>
          {matches ? say.addressMatches : say.addressDiffers}
        </Banner>
      )}
    </>
  );
}
