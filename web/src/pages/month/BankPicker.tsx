import { shownText } from "circula/internal";
import { to } from "../../address.ts";
import { currencyName } from "../../amount.ts";
import type { BankAccount } from "../../funds/bank_accounts.ts";
import { useName } from "../../ledger/names.ts";
import { words } from "../../month_end/words.ts";
import type { Books } from "./load.ts";

/** The accounts that a settlement bank keeps. It is shown even for one, because it names the exchange. */
export default function BankPicker({ accounts, books }: { accounts: readonly BankAccount[]; books: Books }) {
  const address = ({ exchange, currency }: Pick<Books, "exchange" | "currency">) =>
    to("month", books.month, { exchange, currency });
  return (
    <select
      aria-label={words().exchange}
      value={address(books)}
      onChange={(event) => location.assign(event.currentTarget.value)}
    >
      {accounts.map((account) => (
        <AccountOption key={address(account)} account={account} value={address(account)} />
      ))}
    </select>
  );
}

function AccountOption({ account: { exchange, currency }, value }: { account: BankAccount; value: string }) {
  const name = useName(`org/${exchange}`) ?? exchange;
  return <option value={value}>{`${shownText(name)} · ${currencyName(currency)}`}</option>;
}
