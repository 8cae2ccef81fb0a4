import { limits } from "circula/internal";
import { Refusal } from "circula/tables";
import { useState } from "preact/hooks";
import { FileButton } from "../../components/Button.tsx";
import { Field } from "../../components/Field.tsx";
import { CannotImport } from "./CannotImport.tsx";
import { UnusableFile } from "./definition.ts";
import { type Owners, readOwners } from "./owners.ts";
import { words } from "./words.ts";

interface Props {
  readonly owners: Owners | undefined;
  readonly onChange: (owners: Owners | undefined) => void;
}

async function open(file: File): Promise<Owners | Refusal | string> {
  if (file.size > limits.file_bytes) return words().tooLarge(limits.file_bytes / 2 ** 20);
  try {
    return readOwners(new Uint8Array(await file.arrayBuffer()));
  } catch (fault) {
    if (fault instanceof UnusableFile) return fault.message;
    if (fault instanceof DOMException) return words().unreadable;
    throw fault;
  }
}

export function OwnersField({ owners, onChange }: Props) {
  const say = words();
  const [fault, setFault] = useState<Refusal | string>();
  const choose = async ([file]: readonly File[]) => {
    if (!file) return;
    const opened = await open(file);
    const isFault = typeof opened === "string" || opened instanceof Refusal;
    setFault(isFault ? opened : undefined);
    onChange(isFault ? undefined : opened);
  };
  return (
    <>
      <Field label={say.owners} hint={say.ownersHint} optional>
        <FileButton onFiles={choose}>{say.chooseOwners}</FileButton>
        <span role="status">{owners && say.ownersRead(owners.size)}</span>
      </Field>
      {fault && <CannotImport cause={fault} />}
    </>
  );
}
