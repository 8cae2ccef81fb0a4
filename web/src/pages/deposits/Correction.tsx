// Reverses a deposit, or changes its member or amount.
import { LedgerError, parseAmount, type Shape } from "circula";
import { plainAmount } from "circula/internal";
import { useState } from "preact/hooks";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form, Option } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { Picker } from "../../forms/controls/Picker.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { readSubject } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { orUndefined } from "../../or_undefined.ts";
import { depositors } from "./depositors.ts";
import { words } from "./words.ts";

interface Props {
  readonly id: string;
  readonly bank: string;
  /** The address of the account's recent deposits. */
  readonly list: string;
}

export default function Correction(props: Props) {
  const loaded = useLoaded(
    (signal) => readSubject<Shape<"DepositState">>(`deposit/${props.id}`, signal),
    [props.id],
  );
  return (
    <Answer of={loaded} isPart>
      {({ fields }) => <CorrectionForm {...props} deposit={fields} />}
    </Answer>
  );
}

function CorrectionForm({ id, bank, list, deposit }: Props & { deposit: Shape<"DepositState"> }) {
  const say = words();
  const { oid = "", exchange = "", currency = "", amount_minor = "0", guarantee_fund = false } = deposit;
  const [reverses, setReverses] = useState(oid !== "");
  const [member, setMember] = useState(oid);
  const [amount, setAmount] = useState(oid ? plainAmount(BigInt(amount_minor), currency) : "");
  const [reason, setReason] = useState("");
  const [step, setStep] = useState<"form" | "faults" | "review">("form");
  const minor = orUndefined(() => parseAmount(amount.normalize("NFKC").trim(), currency), LedgerError);
  const faults = {
    member: !reverses && !member && say.noMember,
    amount: !reverses && !(minor && minor > 0n) && say.noAmount,
    reason: !reason.trim() && say.noReason,
  };
  const errorAt = (name: keyof typeof faults) => (step === "faults" && faults[name]) || undefined;
  if (step === "review") {
    const changed = {
      oid: member,
      amount_minor: String(minor),
      guarantee_fund: guarantee_fund && member === oid,
    };
    const correct = { deposit: id, reason: reason.normalize().trim(), ...(!reverses && changed) };
    return (
      <DraftToSign
        by={bank}
        records={[{ body: "DepositChange", fields: { correct } }]}
        onBack={() => setStep("form")}
        onward={
          <Button kind="primary" href={list}>
            {say.viewDeposits}
          </Button>
        }
      />
    );
  }
  return (
    <Section>
      {oid ? (
        <Facts
          rows={[
            [say.member, <Organisation oid={oid} />],
            [say.amount, money(amount_minor, currency)],
          ]}
        />
      ) : (
        <Banner tone="info" title={say.statuses.reversed} />
      )}
      <Form
        submit={say.review}
        onSubmit={() => setStep(Object.values(faults).some(Boolean) ? "faults" : "review")}
      >
        {oid && (
          <div role="radiogroup" aria-label={say.correct}>
            <Option group="correction" checked={reverses} onChange={() => setReverses(true)}>
              {say.reverse}
            </Option>
            <Option group="correction" checked={!reverses} onChange={() => setReverses(false)}>
              {say.amend}
            </Option>
          </div>
        )}
        {!reverses && (
          <>
            <Field label={say.member} error={errorAt("member")}>
              <Picker source={depositors(exchange, currency)} by={bank} value={member} onChange={setMember} />
            </Field>
            <Field label={say.amount} error={errorAt("amount")}>
              <TextInput inputMode="decimal" maxLength={24} value={amount} onText={setAmount} />
            </Field>
          </>
        )}
        <Field label={say.reason} hint={say.reasonHint} error={errorAt("reason")}>
          <TextInput maxLength={200} value={reason} onText={setReason} />
        </Field>
        <p class="quiet">{say.spent}</p>
      </Form>
    </Section>
  );
}
