import { LedgerError, type Shape, toHex } from "circula";
import { addressDigest } from "circula/internal";
import { useState } from "preact/hooks";
import { count } from "../../../amount.ts";
import { Banner } from "../../../components/Banner.tsx";
import { FileButton } from "../../../components/Button.tsx";
import { Facts } from "../../../components/Facts.tsx";
import { Field, TextInput } from "../../../components/Field.tsx";
import { FileCheck } from "../../../components/FileCheck.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { words as formWords } from "../../../forms/words.ts";
import { readText } from "../../../identity/input.ts";
import { orUndefined } from "../../../or_undefined.ts";
import { words } from "../../../tasks/form/words.ts";

const saltFileBytes = 1024;

interface Props {
  readonly of: Shape<"DeliveryComplete">;
  readonly isFolder: boolean | undefined;
  /** Called after each check, with an empty text for a match. */
  readonly onWarning: (text: string) => void;
}

/** The ledger stores only a delivery's digest, so the buyer compares it with the file or address received. */
export function Delivered({ of: { content, endpoint, size_bytes, rows }, isFolder, onWarning }: Props) {
  const say = words().delivery;
  const [salt, setSalt] = useState("");
  return (
    <>
      <h3>{isFolder ? say.folder : content ? say.file : say.access}</h3>
      <p class="quiet">{say.where}</p>
      <Facts
        rows={[
          [say.size, size_bytes && count(size_bytes)],
          [say.rows, rows && count(rows)],
        ]}
      />
      {endpoint?.salted && <p class="quiet">{say.salted}</p>}
      {content?.salted && <SaltField onSalt={setSalt} />}
      {isFolder && <p class="quiet">{say.folderCheck}</p>}
      {content?.digest && !isFolder && (salt || !content.salted) && (
        <FileCheck
          salt={salt}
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

function SaltField({ onSalt }: { onSalt: (hex: string) => void }) {
  const say = formWords();
  const [chosen, setChosen] = useState<{ name: string; salt: string | undefined }>();
  const choose = async (file: File) => {
    const [salt] = /^[0-9a-f]{64}$/.exec((await readText(file, saltFileBytes))?.trim() ?? "") ?? [];
    setChosen({ name: file.name, salt });
    onSalt(salt ?? "");
  };
  return (
    <Field
      label={say.salt}
      hint={words().delivery.saltHint}
      error={chosen && !chosen.salt ? say.badSalt : undefined}
    >
      <FileButton onFiles={([file]) => choose(file)}>{say.chooseFile}</FileButton>
      {chosen && <UserText text={chosen.name} most={60} />}
    </Field>
  );
}

function hasDigest(address: string, digest: string): boolean {
  return orUndefined(() => toHex(addressDigest(address).digest), LedgerError) === digest;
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
        <TextInput maxLength={2000} value={address} onText={check} />
      </Field>
      {address && (
        <Banner tone={matches ? "valid" : "warning"}>
          {matches ? say.addressMatches : say.addressDiffers}
        </Banner>
      )}
    </>
  );
}
