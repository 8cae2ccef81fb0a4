import { hasClearing } from "circula/internal";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import type { Action } from "../../actions/offers.ts";
import { to } from "../../address.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { loadPayments, type Position, payableOf } from "../../clearing/load.ts";
import { Payments } from "../../clearing/Payments.tsx";
import { words } from "../../clearing/words.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { loadParticipants } from "../../ledger/clearing.ts";
import { amountColumn, organisationColumn } from "../../ledger/columns.tsx";
import { ledgerTime, relatedTo, rulesInForce } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { valueProof } from "../../proof/same.ts";
import { CurrencyPicker } from "../../statements/PeriodPicker.tsx";

type Row = RelatedSubject<Position>;
type Loaded = Awaited<ReturnType<typeof load>>;

const exchangeOf = ({ id }: Row) => id.split("/")[0] ?? "";

async function load(oid: string, currency: string, signal: AbortSignal) {
  const [rules, participants, nowMs] = await Promise.all([
    rulesInForce(signal),
    loadParticipants(currency, signal),
    ledgerTime(signal),
  ]);
  const all = hasClearing(rules) ? await relatedTo<Position>(`org/${oid}`, ["position"], signal) : [];
  const positions = all.filter(({ id }) => id.endsWith(`/${currency}`));
  const exchanges = positions.map(exchangeOf);
  const payments = positions.length > 0 ? await loadPayments(oid, exchanges, currency, signal) : [];
  return { isSupported: hasClearing(rules), participants, positions, exchanges, payments, currency, nowMs };
}

/** The position and payments of an exchange, or of a bank's exchanges. */
export default membersOnly(({ who, query }) => {
  const say = words();
  const currency = query.get("currency") ?? "CNY";
  const loaded = useLoaded((signal) => load(who.oid, currency, signal), [currency]);
  const { isSupported, participants, positions = [] } = loaded.value ?? {};
  const status = participants?.get(who.oid);
  const action = (operation: "leave" | "join" | "cut", label: string): Action => {
    const values = { [`${operation}.currency`]: currency };
    const kind = `clearing ${operation}` as const;
    return { kind, label, href: to("new", kind, values), sample: values };
  };
  const main = [
    status === "active" && action("leave", say.leave),
    isSupported &&
      who.kinds.includes("exchange") &&
      action("join", status === "active" ? say.changeLimit : say.join),
    status && action("cut", say.cut),
  ];
  const actions = [
    <CurrencyPicker currency={currency} href={(other) => to("clearing", { currency: other })} />,
    <ObjectActions by={who.oid} main={main} />,
  ];
  const proofs = positions.map(valueProof);
  return (
    <>
      <PageHeader
        title={say.pages.clearing}
        actions={actions}
        proof={<AllProofs of={proofs} covers={say.covers} />}
      >
        {say.summary}
      </PageHeader>
      <Answer of={loaded} isPart>
        {(value) =>
          positions.length === 0 ? (
            <EmptyState title={say.none} action={<Button href={to("tasks")}>{say.viewTasks}</Button>}>
              {isSupported ? say.howToJoin : say.needsUpgrade}
            </EmptyState>
          ) : (
            <>
              <Positions {...value} />
              <Payments
                {...value}
                atMs={value.nowMs}
                file="clearing-payments"
                served={who.kinds.includes("bank") ? value.exchanges : []}
              />
            </>
          )
        }
      </Answer>
    </>
  );
});

function Positions({ positions, participants, currency }: Loaded) {
  const say = words();
  const isActive = (row: Row) => participants.get(exchangeOf(row)) === "active";
  const status = (row: Row) => (isActive(row) ? say.joined : say.left);
  return (
    <>
      <Table<Row>
        caption={say.positions}
        rows={positions}
        file="clearing-positions"
        columns={[
          organisationColumn(say.exchange, exchangeOf),
          amountColumn(say.position, ({ fields }) => fields.position_minor, currency),
          amountColumn(say.receivable, ({ fields }) => fields.receivable_minor, currency),
          amountColumn(say.payable, ({ fields }) => String(payableOf(fields)), currency),
          amountColumn(say.limit, ({ fields }) => fields.limit_minor, currency),
          {
            title: say.status,
            show: (row) => <Badge tone={isActive(row) ? "valid" : "warning"}>{status(row)}</Badge>,
            csv: status,
          },
        ]}
      />
      <p class="quiet">{say.positionHint}</p>
    </>
  );
}
