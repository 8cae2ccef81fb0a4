import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { TextInput } from "../../components/Field.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import type { BankAccount } from "../../funds/bank_accounts.ts";
import { amountColumn, dateColumn, organisationColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { type Deposit, loadRecentDeposits } from "./load.ts";
import { words } from "./words.ts";

export function RecentDeposits({ account, canCorrect }: { account: BankAccount; canCorrect: boolean }) {
  const say = words();
  const [typed, setTyped] = useState("");
  const [reference, setReference] = useState("");
  const loaded = useLoaded((signal) => loadRecentDeposits(account, reference, signal), [account, reference]);
  const correct: Column<Deposit> = {
    title: say.action,
    show: ({ id, state }) =>
      state && (
        <Button
          kind="link"
          href={to("deposits", "correct", id, { account: `${account.exchange}-${account.currency}` })}
        >
          {say.correct}
        </Button>
      ),
  };
  const columns: Column<Deposit>[] = [
    dateColumn(say.valueDate, ({ value_date }) => Date.parse(`${value_date}T00:00:00+08:00`)),
    organisationColumn(say.member, ({ state }) => state?.oid),
    amountColumn(say.amount, (deposit) => (deposit.state ?? deposit).amount_minor, account.currency),
    {
      title: say.status,
      csv: statusOf,
      show: (deposit) => (
        <Badge tone={statusOf(deposit) === "reversed" ? "down" : "valid"}>
          {say.statuses[statusOf(deposit)]}
        </Badge>
      ),
    },
    ...(canCorrect ? [correct] : []),
  ];
  const find = (event: Event) => {
    event.preventDefault();
    setReference(typed.trim());
  };
  return (
    <>
      <form class="row" onSubmit={find}>
        <TextInput
          aria-label={say.findByReference}
          placeholder={say.findByReference}
          maxLength={200}
          value={typed}
          onText={setTyped}
        />
      </form>
      <Answer of={loaded} isPart>
        {({ deposits, hasOlder }) => (
          <>
            <Table
              caption={say.recent}
              columns={columns}
              rows={deposits}
              file="deposits"
              empty={reference ? say.noSuchReference : say.empty}
            />
            {hasOlder && <p class="quiet">{say.truncated(deposits.length)}</p>}
          </>
        )}
      </Answer>
    </>
  );
}

function statusOf({ state }: Deposit) {
  if (state?.oid === "") return "reversed";
  return state?.guarantee_fund ? "fund" : "credited";
}
