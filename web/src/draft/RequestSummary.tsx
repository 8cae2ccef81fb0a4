import type { LedgerRecord } from "circula";
import { Loading } from "../components/Loading.tsx";
import { useProvenState } from "./prove_names.ts";
import { Headline } from "./review/Summary.tsx";

/** Proofs load only for the rows on the current page. */
export default function RequestSummary({ record }: { record: LedgerRecord }) {
  const state = useProvenState([record]);
  return state ? (
    <div class="record-summary">
      <Headline record={record} state={state} />
    </div>
  ) : (
    <Loading />
  );
}
