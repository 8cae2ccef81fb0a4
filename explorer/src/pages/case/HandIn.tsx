import { useMemo, useState } from "preact/hooks";
import { count } from "../../amount.ts";
import { downloadText } from "../../download.ts";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { useProofs } from "../../proof/use_proofs.ts";
import type { CaseRecord } from "./load.ts";
import { fileOf, proofsOf } from "./proofs.ts";
import { words } from "./words.ts";

/** One file with the proofs of everything on the page. */
export function HandIn({ of: record, file }: { of: CaseRecord; file: string }) {
  const proofs = useMemo(() => proofsOf(record), [record]);
  const found = useProofs(proofs);
  const [isSaving, setSaving] = useState(false);
  const say = words();
  const isReady = found.length === proofs.length && !isSaving;
  const missing = found.filter((one) => !("file" in one)).length;
  const save = async () => {
    setSaving(true);
    const text = await fileOf(record, found);
    downloadText(`case-${file}.proofs.json`, "application/json", text);
    setSaving(false);
  };
  return (
    <div class="hand-in">
      <p class="periods">
        {isReady ? (
          <button type="button" onClick={save}>
            {say.save}
          </button>
        ) : (
          isSaving && <span role="status">{say.saving}</span>
        )}
        <button type="button" onClick={() => print()}>
          {say.print}
        </button>
      </p>
      <ProofsNote found={found} wanted={proofs.length} />
      <p class="quiet">{isReady && missing > 0 ? say.missing(count(missing)) : say.handIn}</p>
    </div>
  );
}
