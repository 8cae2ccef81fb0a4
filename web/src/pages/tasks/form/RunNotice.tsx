import { to } from "../../../address.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { loadRunState } from "../../../funds/payment_runs.ts";
import { useLoaded } from "../../../loaded.ts";
import { words } from "../../../tasks/form/words.ts";
import { moment } from "../../../time.ts";

/** Keeps a clerk from transferring a payout by hand that a payment run contains. */
export function RunNotice({ id, exchange }: { id: string; exchange: string }) {
  const say = words().run;
  const { value, problem } = useLoaded((signal) => loadRunState(id, exchange, signal), [id]);
  if (problem || value?.status === "unknown") return <Banner tone="warning">{say.unknown}</Banner>;
  if (value?.run_ms) return <Banner tone="warning">{say.inRun(moment(value.run_ms))}</Banner>;
  return (
    value && (
      <Banner tone="info" actions={<Button href={to("payouts", "run")}>{say.paymentRun}</Button>}>
        {say.none}
      </Banner>
    )
  );
}
