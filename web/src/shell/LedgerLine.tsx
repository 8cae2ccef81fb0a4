import { count } from "../amount.ts";
import { ask } from "../api.ts";
import type { Status } from "../api_types.ts";
import { useLoaded } from "../loaded.ts";
import { moment } from "../time.ts";
import { words } from "./words.ts";

const everyMs = 10_000;

export function LedgerLine() {
  const { value: status } = useLoaded((signal) => ask<Status>("/v1/status", { signal }), [], {
    everyMs,
  });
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
