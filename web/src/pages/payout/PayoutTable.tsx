import type { Shape } from "circula";
import { to } from "../../address.ts";
import type { RelatedSubject, Who } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import {
  amountColumn,
  dateColumn,
  linkedColumn,
  organisationColumn,
  textColumn,
} from "../../ledger/columns.tsx";
import type { Next } from "../../ledger/deal/next.ts";
import { taskAddress } from "../../ledger/deal/task_address.ts";
import { taskName } from "../../ledger/deal/words.ts";
import { Status, statusColumn } from "../../ledger/Status.tsx";
import { standingOf } from "../../ledger/standing.ts";
import { BlockedReason } from "../../tasks/columns.tsx";
import { words } from "./words.ts";

export type Payout = RelatedSubject<Shape<"PayoutState">> &
  Pick<Shape<"PayoutSubject">, "frozen_by" | "bank" | "transfer_reference">;

const InRun = lazy(() => import("./run/InRun.tsx"), { isQuiet: true });

interface Props {
  readonly payouts: readonly Payout[];
  readonly more: (() => void) | undefined;
  readonly who: Who;
  /** The step that the reader owes or waits for, by payout id. */
  readonly steps: ReadonlyMap<string, Next | undefined>;
  readonly allowsLateReturn: boolean;
}

export function PayoutTable({ payouts, more, who, steps, allowsLateReturn }: Props) {
  const say = words();
  const requested = dateColumn<Payout>(say.requested, ({ fields }) => `${fields.ordered_at_s}000`);
  const status = statusColumn<Payout>(standingOf);
  const party = (role: "payee" | "exchange") =>
    payouts.some(({ fields }) => fields[role] !== who.oid)
      ? [organisationColumn<Payout>(say[role], ({ fields }) => fields[role])]
      : [];
  const button = ({ id, fields }: Payout) => {
    const { action, actors } = steps.get(id) ?? {};
    if (action && actors?.includes(who.oid))
      return (
        <Button href={taskAddress(id, action)}>{action === "pay" ? say.confirm : taskName(action)}</Button>
      );
    if (fields.status !== "paid" || !allowsLateReturn) return undefined;
    return (
      <Button kind="link" href={to("new", "payout returned", { "returned.payout": id })}>
        {say.lateReturn}
      </Button>
    );
  };
  const columns: Column<Payout>[] = [
    linkedColumn(requested, ({ id }) => to("object", "payout", id)),
    ...party("payee"),
    ...party("exchange"),
    amountColumn(say.amount, ({ fields }) => fields.amount_minor),
    {
      ...status,
      show: (payout) => [
        payout.frozen_by ? (
          <Badge tone="frozen">{say.accountFrozen}</Badge>
        ) : (
          <Status of={standingOf(payout)} />
        ),
        !payout.frozen_by && <BlockedReason by={steps.get(payout.id)?.blocked} />,
        payout.fields.status === "ordered" && [payout.bank, payout.fields.payee].includes(who.oid) && (
          <InRun id={payout.id} exchange={payout.fields.exchange} />
        ),
      ],
    },
    { ...textColumn(say.transferReference, (payout) => payout.transfer_reference ?? ""), isMinor: true },
    {
      ...dateColumn(say.completed, ({ fields }) => Number(fields.ended_at_s) * 1000 || undefined),
      isMinor: true,
    },
    ...(payouts.some(button) ? [{ title: say.action, show: button }] : []),
  ];
  return (
    <Table
      caption={say.history}
      columns={columns}
      rows={payouts}
      more={more}
      file="payout-history"
      empty={say.empty}
    />
  );
}
