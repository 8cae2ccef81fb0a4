import { type MoneyCause, plainAmount } from "circula";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import type { ProvenAccount } from "../../proof/account.ts";
import { trustThisNode } from "../../proof/check.ts";
import { ProofNote } from "../../proof/Proof.tsx";
import { stateOf } from "../../proof/use_proof.ts";
import { day } from "../../time.ts";
import { type Account, loadAccounts } from "./accounts.ts";
import { PayoutTable } from "./PayoutTable.tsx";
import { words } from "./words.ts";

interface Props {
  readonly oid: string;
  readonly currency: string;
  readonly period: string;
  /** Whether the period goes on. */
  readonly isOpen: boolean;
}

/** Where the money is that was earned: paid out, or still at the exchange. */
export function Accounts({ oid, currency, period, isOpen }: Props) {
  const loaded = useLoaded((signal) => loadAccounts({ oid, currency, period }, signal), [period]);
  const trust = () => void trustThisNode().then(loaded.again);
  return (
    <Answer of={loaded} isPart>
      {({ accounts, payouts }) =>
        accounts.length > 0 && (
          <section>
            <p class="quiet">{words().howItHangs}</p>
            {accounts.map((account) => {
              const { kind, exchange, file, checked, isAnswer } = account;
              const proven = isAnswer ? checked.proven?.account : undefined;
              const address = to("account", kind, oid, exchange, currency, period);
              return (
                <div key={`${kind} ${exchange}`}>
                  {proven && (
                    <Balance
                      of={account}
                      proven={proven}
                      currency={currency}
                      isOpen={isOpen}
                      address={address}
                    />
                  )}
                  {kind === "avail" && isOpen && proven && proven.closingMinor > 0n && (
                    <p>
                      <a href={to("payout", exchange, currency)}>{words().orderPayout}</a>
                    </p>
                  )}
                  <ProofNote proof={stateOf(file, checked, isAnswer)} trust={trust} />
                  {proven && (
                    <PayoutTable account={proven} payouts={payouts} currency={currency} address={address} />
                  )}
                </div>
              );
            })}
          </section>
        )
      }
    </Answer>
  );
}

interface BalanceProps {
  readonly of: Account;
  readonly proven: ProvenAccount;
  readonly currency: string;
  readonly isOpen: boolean;
  /** Of the page with each movement. */
  readonly address: string;
}

/** From what was there by what came and went to what is there. */
function Balance({ of: { kind, exchange }, proven, currency, isOpen, address }: BalanceProps) {
  const say = words();
  const { period, openingMinor, closingMinor, moves } = proven;
  const causes = [...new Set(moves.map(({ cause }) => cause))];
  const sumOf = (wanted: MoneyCause) =>
    moves.reduce((sum, { cause, amountMinor }) => sum + (cause === wanted ? amountMinor : 0n), 0n);
  const opened = (amountMinor: bigint) => <a href={address}>{figure(amountMinor, currency)}</a>;
  const closing = isOpen || !period ? say.now : say.closing(day(period.toMs - 1n));
  return (
    <Table
      caption={say.accounts[kind](<Organisation oid={exchange} />)}
      columns={[
        { title: say.what, show: ({ what }) => what, csv: ({ what }) => what },
        {
          title: say.amount(currency),
          figures: true,
          show: ({ amountMinor }) => opened(amountMinor),
          csv: ({ amountMinor }) => plainAmount(amountMinor, currency),
        },
      ]}
      rows={[
        { what: say.opening(day(period?.fromMs ?? 0n)), amountMinor: openingMinor },
        ...causes.map((cause) => ({ what: wordFor(say.moves, cause), amountMinor: sumOf(cause) })),
      ]}
      total={[closing, opened(closingMinor)]}
      file={`account-${kind}-${exchange}`}
    />
  );
}
