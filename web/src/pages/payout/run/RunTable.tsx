import type { ComponentChildren } from "preact";
import { figure, sum } from "../../../amount.ts";
import { Cause } from "../../../components/errors/Cause.tsx";
import { type Column, Table } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { amountColumn, organisationColumn } from "../../../ledger/columns.tsx";
import { words as taskWords } from "../../../tasks/form/words.ts";
import { workAddress } from "../../../tasks/task.ts";
import type { RunRow } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly caption: ComponentChildren;
  readonly rows: readonly RunRow[];
  readonly actions?: ComponentChildren;
  /** Unset for payouts that are left out. */
  readonly hasTotal?: boolean;
}

/** It offers no CSV file, which would bypass the record of runs. */
export function RunTable({ caption, rows, actions, hasTotal }: Props) {
  const say = words();
  const currency = rows[0]?.task.currency ?? "";
  const accountOrReason = ({ task, account, obstacle }: RunRow) => {
    if (account && hasTotal)
      return [
        [account.holder, account.bank, account.number].map((text) => (
          <div>
            <UserText text={text} />
          </div>
        )),
        account.isOtherHolder && <strong>{taskWords().bankDetails.otherHolder}</strong>,
      ];
    return [
      <div>{say.obstacles[obstacle ?? "restored"]}</div>,
      obstacle === "held" && task.next.blocked && (
        <div class="quiet">
          <Cause of={task.next.blocked} />
        </div>
      ),
    ];
  };
  const columns: Column<RunRow>[] = [
    organisationColumn(say.payee, ({ task }) => task.fields.payee),
    { title: hasTotal ? say.bankAccount : say.reason, show: accountOrReason },
    {
      title: say.transferReference,
      show: ({ task }) => <a href={workAddress(task)}>{task.transfer_reference}</a>,
    },
    amountColumn(say.amount, ({ task }) => task.fields.amount_minor, currency),
  ];
  const total = figure(sum(rows.map(({ task }) => BigInt(task.fields.amount_minor))), currency);
  return (
    <Table
      caption={caption}
      columns={columns}
      rows={rows}
      actions={actions}
      empty={say.nothingDue}
      {...(hasTotal && { total: [say.total, "", "", total] })}
    />
  );
}
