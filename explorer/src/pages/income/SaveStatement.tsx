import { useState } from "preact/hooks";
import { downloadText } from "../../download.ts";
import { documentOf } from "../../proof/check.ts";
import type { Proven } from "../../proof/checked.ts";
import { detailsOf } from "../../proof/details.ts";
import { words } from "./words.ts";

interface Props {
  readonly proof: string;
  readonly proven: Proven;
  readonly period: string;
}

/** Downloads one printable file that contains the statement, its proof and the proofs of its names. */
export function SaveStatement({ proof, proven, period }: Props) {
  const [failure, setFailure] = useState<string>();
  const save = async () => {
    setFailure(undefined);
    try {
      downloadText(`income-${period}.html`, "text/html", await documentOf([proof], await detailsOf(proven)));
    } catch (fault) {
      setFailure(fault instanceof Error ? fault.message : String(fault));
    }
  };
  return (
    <p>
      <button type="button" onClick={save}>
        {words().saveStatement}
      </button>{" "}
      {failure !== undefined && <span role="alert">{words().statementFailed(failure)}</span>}
    </p>
  );
}
