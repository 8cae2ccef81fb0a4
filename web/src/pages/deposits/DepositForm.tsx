import type { Shape } from "circula";
import { plainAmount } from "circula/internal";
import { Plus } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Form } from "../../components/Form.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { DraftProps, NewRecord } from "../../draft/new_record.ts";
import { type BankLine, saveLines, withLines } from "../../draft/transfers/lines.ts";
import type { Input } from "../../forms/model.ts";
import { formSpec } from "../../forms/spec.ts";
import { useBatch } from "../../forms/use_batch.tsx";
import type { BankAccount } from "../../funds/bank_accounts.ts";
import { subjectFields } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { maxBatch } from "../../tasks/task.ts";
import { isoDay } from "../../time.ts";
import { depositors } from "./depositors.ts";
import { words } from "./words.ts";

interface Props {
  readonly account: BankAccount;
  readonly isBank: boolean;
  readonly nowMs: number;
  /** The address of the account's recent deposits. */
  readonly list: string;
  /** Selects the account. It is hidden from the review onwards. */
  readonly selector: ComponentChildren;
}

const amountOf = ({ fields }: NewRecord) => BigInt((fields as Shape<"FundsIn">).amount_minor ?? 0);

/** The bank is always the author. Deposits that the exchange enters go to the bank for its signature. */
export default function DepositForm({
  account: { exchange, currency, bank },
  isBank,
  nowMs,
  list,
  selector,
}: Props) {
  const say = words();
  const [length, setLength] = useState(1);
  const labels = {
    oid: say.member,
    amount_minor: say.amount,
    bank_reference: say.reference,
    value_date_s: say.valueDate,
    guarantee_fund: say.guaranteeFund,
  };
  const hints = { oid: say.memberHint, bank_reference: say.referenceHint };
  const spec = formSpec("funds-in", {
    by: bank,
    fixed: { exchange, currency },
    only: Object.keys(labels),
    labels,
    hints,
  });
  const changes: Readonly<Record<string, Partial<Input>>> = {
    oid: { source: depositors(exchange, currency) },
    guarantee_fund: { when: ({ oid }) => oid === exchange },
  };
  const inputs = spec.inputs.map((input) => ({ ...input, ...changes[input.path] }) as Input);
  const blank = { spec: { ...spec, inputs }, initial: { value_date_s: isoDay(nowMs) } };
  const batch = useBatch(
    Array.from({ length }, (_, index) => ({ ...blank, key: String(index) })),
    say.sameReference,
  );
  const { entries } = batch;
  if (batch.draft) {
    const onward = (
      <Button kind="primary" href={list}>
        {say.viewDeposits}
      </Button>
    );
    const total = batch.draft.records.reduce((sum, record) => sum + amountOf(record), 0n);
    const { records, entered } = batch.draft;
    // A record has only the digest of its reference, so a colleague needs the text.
    const lines = records.map(({ fields }, at): BankLine => {
      const { oid: member = "", amount_minor = 0, value_date_s } = fields as Shape<"FundsIn">;
      const amount = plainAmount(BigInt(amount_minor), currency);
      const [reference, date] = [entered[at]?.[0]?.[1] ?? "", isoDay(Number(value_date_s) * 1000)];
      return { reference, currency, amount, date, payer: "", member, match: "once", status: "closed" };
    });
    const share = async () =>
      void (isBank && (await withLines(exchange, (portal) => saveLines(portal, lines))));
    const Review = isBank ? DraftToSign : SendToBank;
    return (
      <Review
        key={entries.length}
        {...batch.draft}
        by={bank}
        beforeSigning={share}
        total={money(total, currency)}
        onward={onward}
      />
    );
  }
  const add = (
    <Button
      icon={Plus}
      disabled={batch.isBusy || entries.length >= maxBatch}
      onClick={() => setLength(length + 1)}
    >
      {say.add}
    </Button>
  );
  return (
    <Form submit={say.review} onSubmit={batch.review} isBusy={batch.isBusy} actions={add}>
      {selector}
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

/** The node refuses the exchange a dry run of a deposit, so the bank's finance keys are named explicitly. */
function SendToBank(props: DraftProps) {
  const threshold = useLoaded(async (signal) => {
    const parameters = await subjectFields<Shape<"Parameters">>("config/parameters", signal);
    return BigInt(parameters?.two_finance_above_minor ?? 0);
  }, []);
  const review = (above: bigint) => {
    const isLarge = above > 0n && props.records?.some((record) => amountOf(record) > above);
    const signers = [{ oid: props.by, usages: ["finance"], count: isLarge ? 2 : 1 }];
    return <DraftToSign {...props} signers={signers} skipsDryRun />;
  };
  return (
    <Answer of={threshold} isPart>
      {review}
    </Answer>
  );
}
