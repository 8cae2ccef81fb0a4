import { LedgerError } from "circula";
import { Download } from "lucide-preact";
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import { ApiProblem } from "../api.ts";
import type { ProblemDetails } from "../api_types.ts";
import { Button } from "./Button.tsx";
import { EnglishDetail } from "./errors/EnglishDetail.tsx";
import { reportOf, withFullStop } from "./errors/explain.ts";
import { FieldError } from "./Field.tsx";
import { useProblemText } from "./Problem.tsx";
import { words } from "./words.ts";

type Props = ComponentProps<typeof Button> & { readonly save: () => Promise<void> };

function failureOf(fault: Error): ProblemDetails {
  if (fault instanceof ApiProblem) return fault.problem;
  const unexpected = { code: "UNEXPECTED", status: 0, title: words().unexpected, detail: fault.message };
  return fault instanceof LedgerError ? { ...unexpected, ...reportOf(fault), title: "" } : unexpected;
}

/** For a file that must first be fetched or computed. It shows why `save` failed. */
export function DownloadButton({ save, disabled, ...button }: Props) {
  const [isSaving, setSaving] = useState(false);
  const [failure, setFailure] = useState<ProblemDetails>();
  const text = useProblemText(failure);
  const start = async () => {
    setSaving(true);
    setFailure(undefined);
    await save().catch((fault) => setFailure(failureOf(fault)));
    setSaving(false);
  };
  return (
    <div>
      <Button {...button} icon={Download} disabled={disabled || isSaving} onClick={start} />
      <FieldError>
        {text && words().downloadFailed(`${withFullStop(text.sentence)} ${text.remedy ?? ""}`.trim())}
      </FieldError>
      <EnglishDetail text={text?.original} />
    </div>
  );
}
