import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { PrintButton } from "../../components/Button.tsx";
import { Figures } from "../../components/Figure.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { type BankAccount, loadBankAccounts } from "../../funds/bank_accounts.ts";
import { useLoaded } from "../../loaded.ts";
import { NotForReader } from "../../month_end/exchanges_only.tsx";
import { words } from "../../month_end/words.ts";
import type { Proven } from "../../proof/checked.ts";
import { Proof } from "../../proof/Proof.tsx";
import { CurrencyPicker, PeriodPicker } from "../../statements/PeriodPicker.tsx";
import { boundsOf, isMonth } from "../../statements/periods.ts";
import { BookFigures } from "./BookFigures.tsx";
import { type Books, loadBooks, monthAddress } from "./load.ts";
import { OpenPayouts } from "./OpenPayouts.tsx";
import { isOpened, PartLines } from "./PartLines.tsx";
import { Parts } from "./Parts.tsx";
import { UnsettledTable } from "./UnsettledTable.tsx";

const MonthCycles = lazy(() => import("./MonthCycles.tsx"));
const Reconciliation = lazy(() => import("./Reconciliation.tsx"));
const BankPicker = lazy(() => import("./BankPicker.tsx"), { isQuiet: true });
const TaxReport = lazy(() => import("./TaxReport.tsx"));

const allViews = ["bank", "open", "funds", "clearing", "tax"] as const;

/** "#/month/2026-05": an exchange's position at the month's end, and its reconciliation, for it and its bank. */
export default membersOnly(({ who, path, query }) => {
  const [exchange, currency] = [query.get("exchange"), query.get("currency")];
  const isBank = !who.kinds.includes("exchange");
  const load = async (signal: AbortSignal) => {
    const accounts = isBank ? await loadBankAccounts(who.oid, signal) : [];
    const at = isBank
      ? accounts.find(
          (one) => one.exchange === (exchange ?? one.exchange) && one.currency === (currency ?? one.currency),
        )
      : { exchange: who.oid, currency: currency ?? "CNY" };
    return { accounts, books: at && (await loadBooks({ ...at, isBank, month: path.find(isMonth) }, signal)) };
  };
  return (
    <Answer of={useLoaded(load, [exchange, currency])}>
      {({ accounts, books }) =>
        books ? <MonthEnd {...{ accounts, books, query }} /> : <NotForReader title={words().ownBankOnly} />
      }
    </Answer>
  );
});

interface Props {
  readonly books: Books;
  /** Those of a settlement bank. */
  readonly accounts: readonly BankAccount[];
  readonly query: URLSearchParams;
}

function MonthEnd({ books, accounts, query }: Props) {
  const say = words();
  const { month, currency, nowMs, isBank } = books;
  const part = query.get("part");
  const views = allViews.filter((name) => name !== "clearing" || books.parts.clearing !== undefined);
  const tab =
    views.find((name) => name === (query.get("tab") ?? part)) ??
    (part === "transit" ? "open" : part ? "funds" : "bank");
  const panel = (name: typeof tab) => (name === tab ? "stack" : "stack print-only");
  const address = (other: string, changes = {}) => monthAddress(books, { tab, ...changes }, other);
  return (
    <>
      <PageHeader
        title={say.pages.month}
        status={!books.isOver && <Badge tone="pending">{say.inProgress}</Badge>}
        proof={books.parts.bank > 0n && <BalanceProof {...books} />}
        actions={[
          isBank ? (
            <BankPicker accounts={accounts} books={books} />
          ) : (
            <CurrencyPicker currency={currency} href={(other) => address(month, { currency: other })} />
          ),
          <PeriodPicker period={month} nowMs={nowMs} href={address} monthsOnly />,
          <PrintButton />,
        ]}
      />
      <Figures>
        <BookFigures books={books} />
      </Figures>
      <Tabs label={say.pages.month} of={views} current={tab} titles={say.tabs} />
      <div class={panel("bank")}>
        <Reconciliation books={books} />
      </div>
      <div class={panel("open")}>
        {!isBank && <UnsettledTable {...books} file={`not-settled-${month}`} />}
        <OpenPayouts books={books} />
      </div>
      <div class={panel("funds")}>
        <Parts books={books} />
        {books.isWhole && isOpened(part) && (!isBank || part === "suspense") && (
          <PartLines key={part} books={books} part={part} />
        )}
      </div>
      {views.includes("clearing") && (
        <div class={panel("clearing")}>
          <MonthCycles books={books} />
        </div>
      )}
      {tab === "tax" && <TaxReport books={books} chosen={query.get("period")} />}
    </>
  );
}

function BalanceProof({ exchange, currency, month, isOver, parts }: Books) {
  const account = `/v1/proofs/account/bank/${exchange}@${exchange}/${currency}`;
  const agrees = ({ events, fields }: Proven) => {
    const { balance_minor = 0 } = (isOver ? events.at(-1)?.fields : fields) ?? {};
    return BigInt(String(balance_minor)) === parts.bank ? "same" : "other";
  };
  return (
    <Proof
      href={isOver ? `${account}?before=${boundsOf(month).to}` : account}
      agrees={agrees}
      shown={parts.bank}
      covers={words().covers}
    />
  );
}
