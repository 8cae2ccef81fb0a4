import { loadRunState } from "../../../funds/payment_runs.ts";
import { useLoaded } from "../../../loaded.ts";
import { moment } from "../../../time.ts";
import { words } from "../words.ts";

/** A note for an open payout, for its payee and its bank. Its status stays true without the portal. */
export default function InRun({ id, exchange }: { id: string; exchange: string }) {
  const { value } = useLoaded((signal) => loadRunState(id, exchange, signal), [id]);
  return value?.run_ms ? <div class="quiet">{words().inRun(moment(value.run_ms))}</div> : null;
}
