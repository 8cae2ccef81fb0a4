import type { LedgerRecord } from "circula";
import { Loading } from "../components/Loading.tsx";
import { useProvenState } from "./prove_names.ts";
import { Headline } from "./review/Summary.tsx";
import { words } from "./review/words.ts";

/** Proofs load only for the rows on the current page. */
export default function RequestSummary({
  record,
  more,
}: {
  record: LedgerRecord;
  more?: number | undefined;
}) {
  const state = useProvenState([record]);
  return state ? (
    <div class="record-summary">
      <Headline record={record} state={state} />
      {more ? <div class="quiet">{words().more(more)}</div> : null}
    </div>
  ) : (
    <Loading />
  );
}
