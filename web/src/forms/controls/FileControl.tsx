import { toHex } from "circula";
import { Download, X } from "lucide-preact";
import { useState } from "preact/hooks";
import { Button, FileButton } from "../../components/Button.tsx";
import type { ControlProps } from "../../components/Field.tsx";
import { UserText } from "../../components/UserText.tsx";
import { AudienceChoice } from "../../documents/AudienceChoice.tsx";
import type { Audience } from "../../documents/fields.ts";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { downloadText } from "../../download.ts";
import { isoMoment } from "../../time.ts";
import type { Value } from "../model.ts";
import { audiences } from "../values.ts";
import { words } from "../words.ts";

interface Props extends ControlProps {
  /** A file, or a digest that the ledger already has. */
  readonly value: Value;
  readonly onChange: (file: File | "") => void;
  /** The default for a document. */
  readonly audience?: Audience | undefined;
  /** Whether the user can change that audience. */
  readonly hasChoice?: boolean;
  readonly offersSalt?: boolean;
  /** A new salt is named after this file, as the command line expects. */
  readonly salted?: Value;
  readonly saltName?: string | undefined;
}

export function FileControl(props: Props) {
  const {
    value,
    onChange,
    audience: preset,
    hasChoice = true,
    offersSalt,
    salted,
    saltName = "personal-data",
    ...control
  } = props;
  const say = words();
  const hasPortal = useHasPortal();
  const chosen = value instanceof File ? value : undefined;
  const [audience, setAudience] = useState((chosen && audiences.get(chosen)) ?? preset);
  const choose = (file: File, to = audience) => {
    if (to) audiences.set(file, to);
    setAudience(to);
    onChange(file);
  };
  const name = chosen ? chosen.name : value && say.recordedFile;
  const createSalt = () => {
    const text = `${toHex(crypto.getRandomValues(new Uint8Array(32)))}\n`;
    const stem =
      salted instanceof File
        ? salted.name
        : `${saltName}-${isoMoment(Date.now()).slice(0, 19).replaceAll(":", "")}`;
    const file = new File([text], `${stem}.salt`);
    downloadText(file.name, "application/octet-stream", text);
    onChange(file);
  };
  return (
    <div class="stack">
      <div class="row">
        {offersSalt && !name && (
          <Button icon={Download} onClick={createSalt}>
            {say.createSalt}
          </Button>
        )}
        <FileButton {...control} onFiles={([file]) => choose(file)}>
          {say.chooseFile}
        </FileButton>
        {name && <UserText text={name} most={60} />}
        {name && <Button kind="link" icon={X} label={say.remove(name)} onClick={() => onChange("")} />}
      </div>
      {hasPortal && hasChoice && chosen && audience && (
        <AudienceChoice value={audience} onChange={(to) => choose(chosen, to)} />
      )}
    </div>
  );
}
