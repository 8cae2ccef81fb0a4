import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import type { Status } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { moment } from "../../time.ts";
import { words } from "./words.ts";

/** The banner on every page in the weeks after the chain has restarted. */
export default function Restart({ restart }: { restart: NonNullable<Status["restart"]> }) {
  const say = words();
  return (
    <aside class="outage" aria-label={say.label}>
      <Banner
        tone="warning"
        title={say.title(moment(restart.time_ms))}
        actions={<Button href={to("losses")}>{say.handIn}</Button>}
      >
        <p>{say.loss(count(restart.last_height), moment(restart.last_time_ms))}</p>
        {restart.holds_payouts && <p>{say.payoutsWait}</p>}
      </Banner>
    </aside>
  );
}
