import type { LedgerRecord } from "circula";
import { Loading } from "../components/Loading.tsx";
import { useProvenState } from "./prove_names.ts";
import { Records } from "./review/Records.tsx";

/** The summaries and details of records, with proven names. */
export function Contents({ records }: { records: readonly LedgerRecord[] }) {
  const state = useProvenState(records);
  return state ? <Records records={records} state={state} /> : <Loading />;
}
