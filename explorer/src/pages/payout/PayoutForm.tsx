import { parseAmount, plainAmount, referenceDigest, type Shape, toHex } from "circula";
import { useState } from "preact/hooks";
import { money } from "../../amount.ts";
import { Field } from "../../components/Field.tsx";
import { moment } from "../../time.ts";
import type { Place, Purse } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly place: Place;
  readonly purse: Purse;
  readonly order: (order: Shape<"PayoutOrder">) => void;
}

const dayMs = 86_400_000;

/** How much, and to which account. */
export function PayoutForm({ place, purse, order }: Props) {
  const { currency } = place;
  const { availableMinor, accounts, payouts, nowMs } = purse;
  const say = words();
  const [amount, setAmount] = useState(plainAmount(availableMinor, currency));
  const [account, setAccount] = useState("");
  const minor = amountIn(amount, currency);
  const mistake =
    minor === undefined
      ? say.noAmount(plainAmount(availableMinor, currency))
      : minor > availableMinor
        ? say.tooMuch(money(availableMinor, currency))
        : undefined;
  const same = payouts.find(
    ({ fields }) =>
      fields.amount_minor === String(minor) && Number(fields.ordered_at_s) * 1000 > nowMs - dayMs,
  );
  const send = (event: Event) => {
    event.preventDefault();
    if (mistake) return;
    const registered = accounts[Number(account)]?.account;
    order({ ...place, amount_minor: String(minor), account: registered ?? digestOf(account) });
  };
  return (
    <form class="fields" onSubmit={send}>
      <Field label={say.amount(currency)} error={mistake}>
        <input
          inputMode="decimal"
          required
          value={amount}
          onInput={({ currentTarget }) => setAmount(currentTarget.value)}
        />
      </Field>
      <Field label={say.account}>
        {accounts.length > 0 ? (
          <select required value={account} onChange={({ currentTarget }) => setAccount(currentTarget.value)}>
            <option value="" />
            {accounts.map(({ bank_name, last_four }, at) => (
              <option key={`${bank_name} ${last_four}`} value={at}>
                {bank_name} {last_four}
              </option>
            ))}
          </select>
        ) : (
          <input required value={account} onInput={({ currentTarget }) => setAccount(currentTarget.value)} />
        )}
      </Field>
      {accounts.length === 0 && <p class="quiet">{say.accountHow}</p>}
      {same && (
        <p role="status">
          {say.again(
            money(same.fields.amount_minor ?? "0", currency),
            moment(`${same.fields.ordered_at_s}000`),
          )}
        </p>
      )}
      <p>
        <button type="submit" class="primary">
          {say.prepare}
        </button>
      </p>
    </form>
  );
}

function amountIn(text: string, currency: string): bigint | undefined {
  try {
    return parseAmount(text.trim(), currency);
  } catch {
    return undefined;
  }
}

function digestOf(account: string): Shape<"DataDigest"> {
  const { digest, ...rest } = referenceDigest(account);
  return { ...rest, digest: toHex(digest) };
}
