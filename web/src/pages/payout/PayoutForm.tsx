import type { Shape } from "circula";
import { plainAmount, shownText } from "circula/internal";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { currencyUnit, money } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Select } from "../../components/FilterBar.tsx";
import { Form } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { accountName } from "../../funds/bank_details.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { readAmount } from "../../numbers.ts";
import { moment } from "../../time.ts";
import type { PayeeAccount, PayoutContext } from "./load.ts";
import { words } from "./words.ts";

export function PayoutForm({ from, context }: { from: PayeeAccount; context: PayoutContext }) {
  const say = words();
  const { payee, exchange, currency } = from;
  const { availableMinor, usable, recent } = context;
  const [amount, setAmount] = useState(plainAmount(availableMinor, currency));
  const [name, setName] = useState(usable.map(accountName)[0] ?? "");
  const [isSubmitted, setSubmitted] = useState(false);
  const [order, setOrder] = useState<Shape<"PayoutOrder">>();
  if (order) {
    return (
      <DraftToSign
        by={payee}
        records={[{ body: "Payout", fields: { order } }]}
        entered={[[[say.bankAccount, name]]]}
        onBack={() => setOrder(undefined)}
        onward={
          <Button kind="primary" href={to("payouts")}>
            {say.viewPayouts}
          </Button>
        }
      />
    );
  }

  const available = money(availableMinor, currency);
  const typed = readAmount(amount, currency);
  const minor = typed ?? 0n;
  const tooMuch = minor > availableMinor ? say.tooMuch(available) : undefined;
  const invalid = typed === 0n ? say.zero : say.invalidAmount;
  const amountError = minor > 0n ? tooMuch : invalid;
  const digest = usable.find((one) => accountName(one) === name)?.account;
  const duplicate = recent.find(({ amount_minor }) => amount_minor === String(minor));
  const review = () => {
    setSubmitted(true);
    if (digest && !amountError)
      setOrder({ payee, exchange, currency, amount_minor: String(minor), account: digest });
  };
  return (
    <div class="narrow">
      <Section>
        <Facts
          rows={[
            [say.exchange, <Organisation oid={exchange} />],
            [say.available, available],
          ]}
        />
        <Form submit={say.review} onSubmit={review}>
          <Field label={say.amount} error={isSubmitted ? amountError : tooMuch}>
            <TextInput inputMode="decimal" maxLength={40} value={amount} onText={setAmount} />
            <span class="quiet">{currencyUnit(currency)}</span>
          </Field>
          <Select
            label={say.bankAccount}
            value={name}
            options={usable.map(accountName).map((one) => [one, shownText(one)])}
            onChange={setName}
          />
          {duplicate && (
            <Banner tone="warning" title={say.duplicate}>
              {say.duplicateWhy(money(minor, currency), moment(`${duplicate.ordered_at_s}000`))}
            </Banner>
          )}
        </Form>
      </Section>
    </div>
  );
}
