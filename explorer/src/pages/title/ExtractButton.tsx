import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { Button } from "../../components/Button.tsx";
import { FieldError } from "../../components/Field.tsx";
import { downloadText } from "../../download.ts";
import { words } from "./words.ts";

interface Props {
  readonly id: string;
  readonly certificate: string | undefined;
  readonly date: string;
  readonly disabled: boolean;
  readonly kind?: "primary";
}

export function ExtractButton({ id, certificate, date, disabled, kind }: Props) {
  const say = words();
  const [isSaving, setSaving] = useState(false);
  const [failure, setFailure] = useState<string>();
  const save = async () => {
    setSaving(true);
    setFailure(undefined);
    try {
      const { extractOf } = await import("./extract.ts");
      downloadText(`extract-${certificate || id}-${date}.html`, "text/html", await extractOf(id, date));
    } catch (fault) {
      setFailure(say.extractFailed(fault instanceof Error ? fault.message : String(fault)));
    }
    setSaving(false);
  };
  return (
    <div>
      <Button kind={kind} icon={Download} disabled={disabled || isSaving} onClick={save}>
        {isSaving ? say.preparing : say.extract}
      </Button>
      <FieldError>{failure}</FieldError>
    </div>
  );
}
