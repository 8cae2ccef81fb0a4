import { ArrowDownToLine, ArrowLeftRight, ArrowUpFromLine } from "lucide-preact";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { imported } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { NewRecord } from "../../draft/new_record.ts";
import { anyDocument } from "../../draft/new_record.ts";
import { AddFunds } from "../../funds/AddFunds.tsx";
import { addFundsAddress } from "../../funds/address.ts";
import { type Funds, loadFunds, totalOf } from "../../funds/load.ts";
import { words } from "../../funds/words.ts";
import { clearingPartners } from "../../ledger/clearing.ts";
import { useLoaded } from "../../loaded.ts";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { valueProof } from "../../proof/same.ts";
import { FundsTable, usualParts } from "./Balances.tsx";

export default membersOnly(({ who, path: [action, exchange = "", currency = ""], query }) => {
  const context = <a href={to("balance")}>{words().balance}</a>;
  if (action === "repay")
    return (
      <>
        <PageHeader title={words().repay} context={context} />
        <DraftToSign
          by={who.oid}
          records={[{ body: "PayoutRecovery", fields: { repay: { oid: who.oid, exchange, currency } } }]}
          onward={<Button href={to("balance")}>{words().viewBalance}</Button>}
        />
      </>
    );
  if (!query.has("add")) return <Balance oid={who.oid} />;
  return (
    <>
      <PageHeader title={words().addFunds} context={context} />
      <AddFunds
        oid={who.oid}
        at={{ exchange: query.get("exchange") ?? "", currency: query.get("currency") ?? "" }}
        missing={BigInt(/^\d{1,19}$/.exec(query.get("minor") ?? "")?.[0] ?? 0)}
      />
    </>
  );
});

/** A debt or a freeze blocks payouts, moves and waivers alike. An outage hides none, because their reviews check again. */
async function unblocked(payee: string, funds: readonly Funds[], signal: AbortSignal) {
  if (funds.length === 0) return funds;
  const { rehearse } = await imported(import("../../actions/offers.ts"));
  const payouts = funds.map(
    ({ exchange, currency }): NewRecord => ({
      body: "Payout",
      fields: { order: { payee, exchange, currency, amount_minor: "1", account: anyDocument } },
    }),
  );
  const run = await rehearse(payee, payouts, signal).catch(() => undefined);
  return funds.filter((_, at) => !["E_FROZEN", "E_CLAWBACK"].includes(run?.forecast[at]?.code ?? ""));
}

function Balance({ oid }: { oid: string }) {
  const say = words();
  const loaded = useLoaded((signal) => loadFunds(oid, signal), []);
  const { accounts = [], funds = [] } = loaded.value ?? {};

  const { value: free = [] } = useLoaded((signal) => unblocked(oid, funds, signal), [loaded.value]);
  const spendable = free.filter((row) => row.avail > 0n);
  const partners = useLoaded(
    (signal) => Promise.all(spendable.map((row) => clearingPartners(row.exchange, row.currency, signal))),
    [spendable.length],
  );
  const proofs = accounts.map(valueProof);
  const claim = free.find((row) => row.due > 0n);
  const debt = funds.find((row) => row.claw > 0n && row.avail > 0n) ?? funds.find((row) => row.claw > 0n);
  const actions = [
    debt && (
      <Button
        href={
          debt.avail > 0n
            ? to("balance", "repay", debt.exchange, debt.currency)
            : addFundsAddress(debt, debt.claw)
        }
      >
        {say.repay}
      </Button>
    ),
    claim && (
      <Button
        href={to("new", "dispute waive", {
          "waive.exchange": claim.exchange,
          "waive.currency": claim.currency,
        })}
      >
        {say.waive}
      </Button>
    ),
    funds.length > 0 && <Button href={to("account", "purchases")}>{say.purchaseStatement}</Button>,
    <Button icon={ArrowDownToLine} href={to("balance", { add: "1" })}>
      {say.addFunds}
    </Button>,
    partners.value?.some(({ length }) => length > 0) && (
      <Button icon={ArrowLeftRight} href={to("new", "clearing move")}>
        {say.moveFunds}
      </Button>
    ),
    spendable.length > 0 && (
      <Button kind="primary" icon={ArrowUpFromLine} href={to("payout")}>
        {say.requestPayout}
      </Button>
    ),
  ];
  return (
    <>
      <PageHeader
        title={say.balance}
        actions={actions}
        proof={<AllProofs of={proofs} covers={say.covers} />}
      />
      {(["susp", "claw", "due"] as const).map(
        (part) =>
          funds.some((row) => row[part] > 0n) && (
            <Banner tone={part === "due" ? "info" : "warning"} title={say.parts[part]}>
              {say.hints[part]}
            </Banner>
          ),
      )}
      {[...new Set(funds.map((row) => row.currency))].map((currency) => (
        <Figures>
          {usualParts.map((part) => (
            <Figure
              label={say.parts[part]}
              value={figure(totalOf(funds, part, currency), currency)}
              unit={currency}
            >
              {say.hints[part]}
            </Figure>
          ))}
        </Figures>
      ))}
      <Answer of={loaded} isPart>
        {() => <FundsTable oid={oid} funds={funds} file="balances" />}
      </Answer>
    </>
  );
}
