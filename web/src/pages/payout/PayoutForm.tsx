import type { Shape } from "circula";
import { plainAmount, shownText } from "circula/internal";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { currencyUnit, money } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { digestOf } from "../../forms/reference.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { halfWidth, readAmount } from "../../numbers.ts";
import { moment } from "../../time.ts";
import type { PayeeAccount, PayoutContext } from "./load.ts";
import { words } from "./words.ts";

const nameOf = ({ bank_name, last_four }: Shape<"PayoutAccount">) => `${bank_name} ${last_four}`;

/** The ledger receives only a digest, so it cannot notice a missing account number. */
const hasNumber = (account: string) => /(\d\D*){4}/.test(halfWidth(account));

export function PayoutForm({ from, context }: { from: PayeeAccount; context: PayoutContext }) {
  const say = words();
  const { payee, exchange, currency } = from;
  const { availableMinor, bankAccounts, recent } = context;
  const everything = plainAmount(availableMinor, currency);
  const [amount, setAmount] = useState("");
  const [account, setAccount] = useState("");
  const [isSubmitted, setSubmitted] = useState(false);
  const [order, setOrder] = useState<Shape<"PayoutOrder">>();
  const chosen = bankAccounts.find((listed) => listed.account?.digest === account);
  if (order) {
    return (
      <DraftToSign
        by={payee}
        records={[{ body: "Payout", fields: { order } }]}
        entered={[[[say.bankAccount, chosen ? nameOf(chosen) : account.trim()]]]}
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
  const isListed = bankAccounts.length > 0;
  const digest = isListed ? chosen?.account : hasNumber(account) && digestOf(account);
  const accountError = isListed ? say.chooseAccount : say.enterAccount;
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
            <Button onClick={() => setAmount(everything)}>{say.wholeBalance}</Button>
          </Field>
          <Field
            label={say.bankAccount}
            hint={!isListed && say.accountHint}
            error={isSubmitted && !digest ? accountError : undefined}
          >
            {isListed ? (
              <select value={account} onChange={(event) => setAccount(event.currentTarget.value)}>
                <option value="">{say.choose}</option>
                {bankAccounts.map((listed) => (
                  <option value={listed.account?.digest}>{shownText(nameOf(listed))}</option>
                ))}
              </select>
            ) : (
              <TextInput maxLength={200} value={account} onText={setAccount} />
            )}
          </Field>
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
