import { toHex } from "circula";
import { Download, X } from "lucide-preact";
import { Button, FileButton } from "../../components/Button.tsx";
import type { ControlProps } from "../../components/Field.tsx";
import { UserText } from "../../components/UserText.tsx";
import { downloadText } from "../../download.ts";
import type { Value } from "../model.ts";
import { words } from "../words.ts";

interface Props extends ControlProps {
  /** A file, or a digest that the ledger already has. */
  readonly value: Value;
  readonly onChange: (file: File | "") => void;
  readonly offersSalt?: boolean;
  /** A new salt is named after this file, as the command line expects. */
  readonly salted?: Value;
}

export function FileControl({ value, onChange, offersSalt, salted, ...control }: Props) {
  const say = words();
  const name = value instanceof File ? value.name : value && say.recordedFile;
  const createSalt = () => {
    const text = `${toHex(crypto.getRandomValues(new Uint8Array(32)))}\n`;
    const stem = salted instanceof File ? salted.name : `circula-${Date.now()}`;
    const file = new File([text], `${stem}.salt`);
    downloadText(file.name, "application/octet-stream", text);
    onChange(file);
  };
  return (
    <div class="row">
      {offersSalt && !name && (
        <Button icon={Download} onClick={createSalt}>
          {say.createSalt}
        </Button>
      )}
      <FileButton {...control} onFiles={([file]) => onChange(file)}>
        {say.chooseFile}
      </FileButton>
      {name && <UserText text={name} most={60} />}
      {name && <Button kind="link" icon={X} label={say.remove(name)} onClick={() => onChange("")} />}
    </div>
  );
}
