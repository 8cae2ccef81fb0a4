import { shownText } from "circula/internal";
import { to } from "../../address.ts";
import { currencyName } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type BankAccount, loadBankAccounts } from "../../funds/bank_accounts.ts";
import { nameOf } from "../../ledger/names.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { RecentDeposits } from "./RecentDeposits.tsx";
import { words } from "./words.ts";

const DepositForm = lazy(() => import("./DepositForm.tsx"));
const Correction = lazy(() => import("./Correction.tsx"));
const UnmatchedBanner = lazy(() => import("./UnmatchedBanner.tsx"));

const keyOf = ({ exchange, currency }: BankAccount) => `${exchange}-${currency}`;

/** "#/deposits" lists recent deposits, "#/deposits/new" records more, and "#/deposits/correct/ID" corrects one. */
function Deposits({ who, path, query }: MemberPageProps) {
  const say = words();
  const isNew = path[0] === "new";
  const corrected = path[0] === "correct" ? path[1] : undefined;
  const loaded = useLoaded(
    (signal) => Promise.all([loadBankAccounts(who.oid, signal), ledgerTime(signal)]),
    [who.oid],
  );
  const [accounts = []] = loaded.value ?? [];
  const account = accounts.find((one) => keyOf(one) === query.get("account")) ?? accounts[0];
  const isBank = account?.bank === who.oid;
  const current = { account: account ? keyOf(account) : "" };
  const list = to("deposits", current);
  const selector = accounts.length > 1 && (
    <AccountFilter accounts={accounts} value={current.account} path={path} />
  );
  if (corrected)
    return (
      <>
        <PageHeader context={<a href={list}>{say.pages.deposits}</a>} title={say.correction} />
        <Correction key={corrected} id={corrected} bank={who.oid} list={list} />
      </>
    );
  return (
    <>
      <PageHeader
        context={isNew && <a href={list}>{say.pages.deposits}</a>}
        title={isNew ? say.record : say.pages.deposits}
        actions={
          account &&
          !isNew && [
            <Button kind={isBank ? undefined : "primary"} href={to("deposits", "new", current)}>
              {say.record}
            </Button>,
            isBank && (
              <Button kind="primary" href={to("import", "deposits", { exchange: account.exchange })}>
                {say.importStatement}
              </Button>
            ),
          ]
        }
      >
        {isNew && account && !isBank ? say.bankSigns : say.summary}
      </PageHeader>
      <Answer of={loaded} isPart>
        {([, nowMs]) =>
          account ? (
            <>
              {!isNew && selector}
              {!isNew && isBank && <UnmatchedBanner exchange={account.exchange} />}
              {isNew ? (
                <DepositForm
                  key={`${account.exchange} ${account.currency}`}
                  selector={selector}
                  account={account}
                  isBank={isBank}
                  nowMs={nowMs}
                  list={list}
                />
              ) : (
                <RecentDeposits account={account} canCorrect={isBank} />
              )}
            </>
          ) : (
            <EmptyState
              title={say.noAccount}
              action={<Button href={to("balance")}>{say.viewBalance}</Button>}
            />
          )
        }
      </Answer>
    </>
  );
}

function AccountFilter({
  accounts,
  value,
  path,
}: {
  accounts: readonly BankAccount[];
  value: string;
  path: readonly string[];
}) {
  const names = useLoaded(
    () => Promise.all(accounts.map(({ exchange }) => nameOf(`org/${exchange}`))),
    [accounts],
  ).value;
  return (
    <FilterBar>
      <Select
        label={words().exchange}
        value={value}
        options={accounts.map((one, index) => [
          keyOf(one),
          `${shownText(names?.[index] ?? one.exchange)} · ${currencyName(one.currency)}`,
        ])}
        onChange={(account) => location.replace(to("deposits", ...path, { account }))}
      />
    </FilterBar>
  );
}

export default membersOnly(Deposits);
