// Buys a contract's listing again, with its purpose and its number of months.
import type { Shape } from "circula";
import type { ComponentChildren } from "preact";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Problem } from "../../components/Problem.tsx";
import { isRunning } from "../../deals/subscription.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import { readSubject } from "../../ledger/queries.ts";
import { words } from "../../listings/listing_words.ts";
import { useLoaded } from "../../loaded.ts";
import { askPortal, portals } from "../../portal/client.ts";

export interface Renewed {
  readonly purpose: string;
  readonly quantity: number;
  readonly isRunning: boolean;
}

async function loadRenewed(id: string, signal: AbortSignal): Promise<Renewed> {
  const { fields, subscription } = await readSubject<Contract>(`contract/${encodeURIComponent(id)}`, signal);
  const { purpose, quantity } = (await readSubject<Shape<"OrderState">>(`order/${fields.order}`, signal))
    .fields;
  return { purpose, quantity, isRunning: subscription !== undefined && isRunning(subscription) };
}

export function Renewal({
  of: id,
  children,
}: {
  of: string;
  children: (renewed: Renewed) => ComponentChildren;
}) {
  const loaded = useLoaded((signal) => loadRenewed(id, signal), [id]);
  const known = useLoaded(portals, []).value ?? [];
  const { attempt, isBusy, problem } = useAttempt();
  const dismiss = async () => {
    await Promise.all(known.map((portal) => askPortal(portal, "/v1/dismissals", { json: { contract: id } })));
    location.assign(to("tasks"));
  };
  return (
    <Answer of={loaded}>
      {(renewed) => (
        <>
          {children(renewed)}
          {renewed.isRunning && known.length > 0 && (
            <div class="narrow">
              <Button kind="link" disabled={isBusy} onClick={() => attempt(dismiss)}>
                {words().dismissRenewal}
              </Button>
              {problem && <Problem problem={problem} />}
            </div>
          )}
        </>
      )}
    </Answer>
  );
}
