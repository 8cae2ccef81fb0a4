import type { Shape } from "circula";
import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Button } from "../../../components/Button.tsx";
import { Facts } from "../../../components/Facts.tsx";
import { Section } from "../../../components/Layout.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { DraftToSign } from "../../../draft/DraftToSign.tsx";
import { accountName } from "../../../funds/bank_details.ts";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { stateOf } from "../../../tasks/form/items.ts";
import { words } from "../../../tasks/form/words.ts";
import type { Task } from "../../../tasks/task.ts";
import { BankDetails } from "./BankDetails.tsx";

/** The bank's decision on each account that one member has registered. */
export function ConfirmAccounts({ task, by }: { task: Task; by: string }) {
  const say = words();
  const [payee = "", exchange = "", currency = ""] = task.id.split(/[@/]/);
  const [decision, setDecision] = useState<{ fields: Shape<"PayoutRequest">; name: string }>();
  if (decision)
    return (
      <DraftToSign
        by={by}
        records={[{ body: "PayoutRequest", fields: decision.fields }]}
        entered={[[[say.bankAccount, decision.name]]]}
        onBack={() => setDecision(undefined)}
        onward={<Button href={to("tasks")}>{say.backToList}</Button>}
      />
    );
  const waiting = stateOf(task, "payout_accounts")?.accounts?.filter(({ status }) => status === "registered");
  return (
    <div class="narrow stack">
      {waiting?.map((one) => {
        const name = accountName(one);
        const body = { payee, exchange, currency, account: one.account ?? {} };
        return (
          <Section key={name} title={<UserText text={name} />}>
            <Facts
              rows={[
                [say.payee, <Organisation oid={payee} />],
                [say.exchange, <Organisation oid={exchange} />],
              ]}
            />
            <BankDetails payee={payee} at={{ exchange, currency }} account={one}>
              <div class="actions">
                <Button kind="primary" onClick={() => setDecision({ fields: { confirm: body }, name })}>
                  {say.bankDetails.confirm}
                </Button>
              </div>
            </BankDetails>
            <div class="actions">
              <Button kind="link" onClick={() => setDecision({ fields: { withdraw: body }, name })}>
                {say.bankDetails.refuse}
              </Button>
            </div>
          </Section>
        );
      })}
    </div>
  );
}
