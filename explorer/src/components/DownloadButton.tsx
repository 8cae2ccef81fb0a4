import { Download } from "lucide-preact";
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import { Button } from "./Button.tsx";
import { FieldError } from "./Field.tsx";
import { words } from "./words.ts";

type Props = ComponentProps<typeof Button> & { readonly save: () => Promise<void> };

/** For a file that must first be fetched or computed. It shows why `save` failed. */
export function DownloadButton({ save, disabled, ...button }: Props) {
  const [isSaving, setSaving] = useState(false);
  const [failure, setFailure] = useState<string>();
  const start = async () => {
    setSaving(true);
    setFailure(undefined);
    await save().catch((fault) => setFailure(words().downloadFailed(fault.message)));
    setSaving(false);
  };
  return (
    <div>
      <Button {...button} icon={Download} disabled={disabled || isSaving} onClick={start} />
      <FieldError>{failure}</FieldError>
    </div>
  );
}
