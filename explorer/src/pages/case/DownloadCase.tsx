import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { count } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { FieldError } from "../../components/Field.tsx";
import { downloadText } from "../../download.ts";
import type { ProofState } from "../../proof/use_proof.ts";
import type { CaseRecord } from "./load.ts";
import { fileOf } from "./proofs.ts";
import { words } from "./words.ts";

interface Props {
  readonly of: CaseRecord;
  readonly found: readonly ProofState[];
  /** The number of results once all checks have finished. */
  readonly wanted: number;
}

export function DownloadCase({ of: record, found, wanted }: Props) {
  const [isSaving, setSaving] = useState(false);
  const say = words();
  const missing = found.filter((one) => !("file" in one)).length;
  const save = async () => {
    setSaving(true);
    downloadText(`case-${record.id}.proofs.json`, "application/json", await fileOf(record, found));
    setSaving(false);
  };
  return (
    <div>
      <Button kind="primary" icon={Download} disabled={isSaving || found.length < wanted} onClick={save}>
        {isSaving ? say.preparing : say.download}
      </Button>
      <FieldError>{missing > 0 ? say.missing(count(missing)) : undefined}</FieldError>
    </div>
  );
}
