import type { Shape } from "circula";
import { currencyName, money } from "../amount.ts";
import type { RelatedSubject } from "../api_types.ts";
import { Facts } from "../components/Facts.tsx";
import { Section } from "../components/Layout.tsx";
import { LoadedTable } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { AskButton } from "../documents/AskButton.tsx";
import { organisationColumn, textColumn } from "../ledger/columns.tsx";
import { publicSubjects, subjectFields } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { type Portal, portals } from "../portal/client.ts";
import { ExchangeContact, OperatorName } from "../portal/Operator.tsx";
import type { AccountAt } from "./address.ts";
import { ownAccounts } from "./load.ts";
import { MoveFunds } from "./MoveFunds.tsx";
import { TransferStatus } from "./TransferStatus.tsx";
import { words } from "./words.ts";

type Bank = RelatedSubject<Shape<"BankState">>;

/** The wanted "exchange/currency", or else the member's own exchanges, or else all. */
async function loadBanks(oid: string, wanted: string, signal: AbortSignal): Promise<Bank[]> {
  const [banks, member, accounts] = await Promise.all([
    publicSubjects<Bank["fields"]>("bank/", signal),
    subjectFields<Shape<"OrgState">>(`org/${oid}`, signal),
    ownAccounts(oid, signal),
  ]);
  const at = (exchanges: readonly unknown[]) =>
    banks.filter(({ id }) => exchanges.includes(id.split("/")[0]));
  const candidates = [
    banks.filter(({ id }) => id === wanted),
    at([member?.admitted_by, ...accounts.map(({ exchange }) => exchange)]),
  ];
  return candidates.find((rows) => rows.length > 0) ?? banks;
}

/** The portals' accounts for these exchanges and currencies. */
function bankAccounts(found: readonly Portal[], banks: readonly Bank[]) {
  return found.flatMap((portal) =>
    portal.bank_accounts
      .map((account) => ({ ...account, portal, id: `${portal.operator}/${account.currency}` }))
      .filter((account) => banks.some(({ id }) => id === account.id)),
  );
}

interface Props {
  readonly oid: string;
  /** Its members are empty if the member has not chosen. */
  readonly at: AccountAt;
  readonly missing: bigint;
  /** Only the instructions. */
  readonly isBrief?: boolean;
}

/** Only a settlement bank can record a deposit, so members get instructions instead of a form. */
export function AddFunds({ oid, at, missing, isBrief }: Props) {
  const say = words();
  const wanted = `${at.exchange}/${at.currency}`;
  const banks = useLoaded((signal) => loadBanks(oid, wanted, signal), [wanted]);
  const hasAmount = missing > 0n && banks.value?.[0]?.id === wanted;
  const [exchange = "", currency = ""] = (banks.value?.length === 1 && banks.value[0]?.id.split("/")) || [];
  const accounts = bankAccounts(useLoaded(portals, []).value ?? [], banks.value ?? []);
  const unknown = banks.value?.filter(({ id }) => !accounts.some((account) => account.id === id)) ?? [];
  const toAsk = new Set(unknown.map(({ id }) => id.split("/")[0] ?? ""));
  return (
    <>
      {hasAmount && <MoveFunds oid={oid} at={at} missing={missing} />}
      {exchange && !isBrief && <TransferStatus oid={oid} at={{ exchange, currency }} />}
      <Section title={say.byTransfer}>
        {hasAmount && <p class="key-value">{say.toTransfer(money(missing, at.currency))}</p>}
        <ol>
          <li>
            {accounts.length > 0 ? say.steps.use : say.steps.ask}
            {[...toAsk].map((exchange) => (
              <ExchangeContact key={exchange} exchange={exchange} />
            ))}
          </li>
          <li>{say.steps.transfer(oid)}</li>
          <li>{say.steps.wait}</li>
        </ol>
      </Section>
      {accounts.map(({ portal, currency, holder, bank, number }) => (
        <Section key={`${portal.url} ${currency} ${number}`} title={<OperatorName portal={portal} />}>
          <Facts
            rows={[
              [say.holder, <UserText key="holder" text={holder} />],
              [say.accountBank, <UserText key="bank" text={bank} />],
              [say.number, <UserText key="number" text={number} />],
              [say.currency, currencyName(currency)],
              [say.reference, oid],
            ]}
          />
          <p class="quiet">{say.unproven}</p>
          <AskButton portal={portal} task={{ action: "credit_transfer" }} label={say.transferred} />
        </Section>
      ))}
      {!isBrief && (
        <LoadedTable<Bank>
          of={banks}
          caption={say.banks}
          columns={[
            organisationColumn(say.exchange, ({ id }) => id.split("/")[0]),
            organisationColumn(say.bank, ({ fields }) => fields.bank),
            textColumn(say.currency, ({ id }) => currencyName(id.split("/")[1] ?? "")),
          ]}
        />
      )}
    </>
  );
}
