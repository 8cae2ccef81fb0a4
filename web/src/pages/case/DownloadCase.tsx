import { useState } from "preact/hooks";
import { count } from "../../amount.ts";
import { DownloadButton } from "../../components/DownloadButton.tsx";
import { FieldError } from "../../components/Field.tsx";
import { downloadFile, downloadText } from "../../download.ts";
import { words } from "../../oversight/case_words.ts";
import type { ProofState } from "../../proof/use_proof.ts";
import type { CaseDocuments } from "./CaseDocuments.tsx";
import type { CaseRecord } from "./load.ts";
import { fileOf } from "./proofs.ts";

interface Props {
  readonly of: CaseRecord;
  readonly found: readonly ProofState[];
  /** The number of results once all checks have finished. */
  readonly wanted: number;
  /** Undefined without a portal. */
  readonly documents: CaseDocuments | undefined;
}

export function DownloadCase({ of: record, found, wanted, documents }: Props) {
  const [failed, setFailed] = useState(0);

  const say = words();
  const missing = found.filter((one) => !("file" in one)).length;
  const isReady = found.length >= wanted && (!documents || documents.value || documents.problem);
  const save = async () => {
    const name = `case-${record.id}.proofs.json`;
    const proofs = await fileOf(record, found);
    const listed = documents?.value?.documents ?? [];
    if (listed.length === 0) downloadText(name, "application/json", proofs);
    else {
      const { archiveOf } = await import("./documents.ts");
      const archive = await archiveOf(new File([proofs], name), listed);
      downloadFile(`case-${record.id}.zip`, archive.bytes);
      setFailed(archive.failed);
    }
  };
  return (
    <div>
      <DownloadButton kind="primary" disabled={!isReady} save={save}>
        {say.downloadCaseFile}
      </DownloadButton>
      <FieldError>{missing > 0 ? say.missing(count(missing)) : undefined}</FieldError>
      <FieldError>
        {documents?.problem ? say.noDocuments : failed > 0 ? say.failedDocuments(count(failed)) : undefined}
      </FieldError>
    </div>
  );
}
