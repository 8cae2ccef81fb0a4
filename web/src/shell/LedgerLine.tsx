import { count } from "../amount.ts";
import type { Status } from "../api_types.ts";
import { moment } from "../time.ts";
import { words } from "./words.ts";

export function LedgerLine({ status }: { status: Status | undefined }) {
  const say = words();
  if (!status) return null;
  return (
    <p>
      {say.height(count(status.executed_height), moment(status.ledger_time_ms))}
      {status.rehearsal && ` · ${say.rehearsal}`}
      {status.filing_number && ` · ${status.filing_number}`}
    </p>
  );
}
