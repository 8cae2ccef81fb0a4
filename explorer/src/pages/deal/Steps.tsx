import { plainAmount } from "circula";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { type Step, stepsOf } from "../../ledger/deal/steps.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { isoDay, shortDay } from "../../time.ts";
import { monthOf } from "../income/periods.ts";
import type { Deal } from "./load.ts";
import { words } from "./words.ts";

type Row = Omit<Step, "name"> & {
  readonly name: Step["name"] | "payout_ordered" | "payout_paid";
  /** The page of the account that it left. */
  readonly account?: string;
};

/** Everything that was done for the deal, in its order. */
export function Steps({ deal }: { deal: Deal }) {
  const say = words();
  const { contract, order } = deal;
  const { currency = "" } = contract?.fields ?? order?.fields ?? {};
  const parts = contract?.fields.milestones.length ?? 1;
  const rows: Row[] = [
    ...deal.histories.flatMap(({ rows }) => stepsOf(rows, contract?.fields)),
    ...payoutSteps(deal),
  ];
  const actor = ({ name }: Row) => {
    const { buyer, seller } = contract?.fields ?? order?.fields ?? {};
    return byBuyer.has(name) ? buyer : bySeller.has(name) ? seller : undefined;
  };
  const what = ({ name, milestone }: Row) =>
    milestone && parts > 1 ? say.ofPart(say.done[name], milestone) : say.done[name];
  const columns: Column<Row>[] = [
    {
      title: say.step,
      show: (row) => (
        <span>
          {row.event ? <a href={to("sale", row.event)}>{what(row)}</a> : what(row)}
          {row.reason && (
            <>
              {": "}
              <UserText text={row.reason} />
            </>
          )}
        </span>
      ),
      csv: what,
    },
    { title: say.day, show: ({ ms }) => shortDay(ms), csv: ({ ms }) => isoDay(ms) },
    {
      title: say.by,
      show: (row) => {
        const oid = actor(row);
        return oid && <Organisation oid={oid} />;
      },
      csv: (row) => actor(row) ?? "",
    },
    {
      title: say.amount(currency),
      figures: true,
      show: ({ amountMinor, account }) => {
        const text = amountMinor && figure(amountMinor, currency);
        return account ? <a href={account}>{text}</a> : text;
      },
      csv: ({ amountMinor }) => (amountMinor ? plainAmount(BigInt(amountMinor), currency) : ""),
    },
  ];
  return (
    <>
      <Table caption={say.fromListing} columns={columns} rows={rows} file="deal-steps" />
      {deal.payout && <p class="quiet">{say.payoutNote}</p>}
    </>
  );
}

const byBuyer = new Set<string>([
  "ordered",
  "order_cancelled",
  "funded",
  "acknowledged",
  "accepted",
  "rejected",
]);
const bySeller = new Set<string>([
  "order_accepted",
  "delivery_started",
  "delivery_suspended",
  "delivered",
  "delivery_ended",
  "payout_ordered",
]);

function payoutSteps({ payout }: Deal): Row[] {
  if (!payout) return [];
  const { amount_minor: amountMinor, ordered_at_s, ended_at_s, status } = payout.fields;
  const { payee, exchange, currency } = payout.fields;
  const ms = Number(ordered_at_s) * 1000;
  const account = to("account", "avail", payee, exchange, currency, monthOf(ms));
  const ordered = { name: "payout_ordered", ms, amountMinor, account } as const;
  return status === "paid"
    ? [ordered, { name: "payout_paid", ms: Number(ended_at_s) * 1000, amountMinor }]
    : [ordered];
}
