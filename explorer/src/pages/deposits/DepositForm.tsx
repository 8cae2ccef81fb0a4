import { Plus } from "lucide-preact";
import { useState } from "preact/hooks";
import { Button } from "../../components/Button.tsx";
import { Form } from "../../components/Form.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { Input } from "../../forms/model.ts";
import { formSpec } from "../../forms/spec.ts";
import { useBatch } from "../../forms/use_batch.tsx";
import { isoDay } from "../../time.ts";
import { maxBatch } from "../tasks/task.ts";
import type { BankAccount } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly account: BankAccount;
  readonly nowMs: number;
  /** The address of the account's recent deposits. */
  readonly list: string;
}

/** The bank is always the author. Deposits that the exchange enters go to the bank for its signature. */
export default function DepositForm({ account: { exchange, currency, bank }, nowMs, list }: Props) {
  const say = words();
  const [length, setLength] = useState(1);
  const labels = {
    oid: say.member,
    amount_minor: say.amount,
    bank_reference: say.reference,
    value_date_s: say.valueDate,
    guarantee_fund: say.guaranteeFund,
  };
  const hints = { bank_reference: say.referenceHint };
  const spec = formSpec("funds-in", {
    by: bank,
    fixed: { exchange, currency },
    only: Object.keys(labels),
    labels,
    hints,
  });
  const inputs = spec.inputs.map(
    (input): Input =>
      input.path === "guarantee_fund" ? { ...input, when: ({ oid }) => oid === exchange } : input,
  );
  const blank = { spec: { ...spec, inputs }, initial: { value_date_s: isoDay(nowMs) } };
  const batch = useBatch(Array.from({ length }, (_, index) => ({ ...blank, key: String(index) })));
  const { entries } = batch;
  if (batch.draft) {
    const onward = (
      <Button kind="primary" href={list}>
        {say.viewDeposits}
      </Button>
    );
    return <DraftToSign key={entries.length} {...batch.draft} by={bank} onward={onward} />;
  }
  const add = (
    <Button icon={Plus} disabled={entries.length >= maxBatch} onClick={() => setLength(length + 1)}>
      {say.add}
    </Button>
  );
  return (
    <Form submit={say.review} onSubmit={batch.review} isBusy={batch.isBusy} actions={add}>
      {entries.map((entry, index) => (
        <fieldset key={entry.key} class="card stack" aria-label={say.deposit(index + 1)}>
          <div class="spread">
            <h2>{say.deposit(index + 1)}</h2>
            {entries.length > 1 && (
              <Button kind="link" onClick={() => batch.remove(index)}>
                {say.remove}
              </Button>
            )}
          </div>
          {batch.fields(entry)}
        </fieldset>
      ))}
      <p class="quiet">{say.limit(maxBatch)}</p>
    </Form>
  );
}
