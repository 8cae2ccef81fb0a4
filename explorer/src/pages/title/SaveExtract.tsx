import { useState } from "preact/hooks";
import { downloadText } from "../../download.ts";
import { dayOf } from "./day.ts";
import { extractOf } from "./extract.ts";
import type { Register } from "./register.ts";
import { words } from "./words.ts";

export function SaveExtract({ register, day }: { register: Register; day: string | undefined }) {
  const say = words();
  const [isSaving, setSaving] = useState(false);
  const [failure, setFailure] = useState<string>();
  const today = dayOf(register.nowMs);
  const save = async () => {
    setSaving(true);
    setFailure(undefined);
    try {
      const page = await extractOf(register, day === today ? undefined : day);
      downloadText(`extract-${register.id}-${day ?? today}.html`, "text/html", page);
    } catch (fault) {
      setFailure(fault instanceof Error ? fault.message : String(fault));
    }
    setSaving(false);
  };
  return (
    <>
      <button type="button" disabled={isSaving} onClick={save}>
        {say.saveExtract}
      </button>
      {failure !== undefined && <p role="alert">{say.extractFailed(failure)}</p>}
    </>
  );
}
