// The credits whose payer's name identifies no member. A clerk assigns each to a member, or notes its return.

import { useState } from "preact/hooks";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Option } from "../../components/Form.tsx";
import { Problem } from "../../components/Problem.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { type BankLine, saveLines } from "../../draft/transfers/lines.ts";
import { dayMs } from "../../draft/transfers/TransferTable.tsx";
import { words as transferWords } from "../../draft/transfers/words.ts";
import { Picker } from "../../forms/controls/Picker.tsx";
import { organisations } from "../../forms/sources.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import { amountColumn, dayColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import type { Assignment, Unmatched } from "./statement.ts";
import { words } from "./words.ts";

interface Props {
  readonly of: readonly Unmatched[];
  readonly bank: string;
  readonly onAssign: (row: number, assignment: Assignment) => void;
  /** Called once the portal has a line's new status. */
  readonly onSaved: () => void;
  /** The lines come from the portal's list, so one that should not be there can be removed. */
  readonly isList: boolean;
}

const unassigned: Assignment = { member: "", match: "none" };

export function Payers({ of, bank, onAssign, onSaved, isList }: Props) {
  const [say, shared] = [words().payers, transferWords()];
  const { attempt, isBusy, problem } = useAttempt();
  const mark = ({ portal, line }: Unmatched, status: BankLine["status"], label: string) =>
    portal && (
      <Button
        kind="link"
        disabled={isBusy}
        onClick={() => attempt(() => saveLines(portal, [{ ...line, ...unassigned, status }]).then(onSaved))}
      >
        {label}
      </Button>
    );
  const text = (title: string, field: "payer" | "reference"): Column<Unmatched> => ({
    title,
    csv: ({ line }) => line[field],
    show: ({ line }) => <UserText text={line[field]} most={200} />,
  });
  const columns: Column<Unmatched>[] = [
    text(shared.payer, "payer"),
    amountColumn(
      shared.amount,
      ({ row }) => row.amount?.amount_minor,
      ({ line }) => line.currency,
    ),
    dayColumn(shared.date, ({ line }) => dayMs(line.date)),
    text(shared.reference, "reference"),
    {
      title: shared.member,
      show: (one) =>
        one.line.status === "returned" ? (
          <Badge tone="inactive">{shared.returnedToPayer}</Badge>
        ) : (
          <Member of={one} bank={bank} onAssign={(assignment) => onAssign(one.row.row, assignment)} />
        ),
    },
    {
      title: shared.action,
      show: (one) =>
        one.line.member ? (
          <Button kind="link" onClick={() => onAssign(one.row.row, unassigned)}>
            {shared.change}
          </Button>
        ) : one.line.status === "returned" ? (
          mark(one, "open", say.reopen)
        ) : (
          <div class="actions">
            {mark(one, "returned", say.markReturned)}
            {isList && mark(one, "closed", shared.remove)}
          </div>
        ),
    },
  ];
  if (of.length === 0) return null;
  return (
    <>
      <Table
        caption={shared.unmatched}
        file="unmatched"
        columns={columns}
        rows={of}
        rowKey={({ row }) => String(row.row)}
      />
      {problem && <Problem problem={problem} />}
      {of.some(({ portal }) => portal) && <p class="quiet">{say.kept}</p>}
    </>
  );
}

function Member({
  of: { line, proposed, isShared, portal },
  bank,
  onAssign,
}: {
  of: Unmatched;
  bank: string;
  onAssign: (assignment: Assignment) => void;
}) {
  const say = words().payers;
  const [member, setMember] = useState(proposed.length === 1 ? (proposed[0] ?? "") : "");
  const [remembers, setRemembers] = useState(true);
  const canRemember = portal !== undefined && line.payer !== "" && !isShared;
  if (line.match !== "none" && line.match !== "payout")
    return (
      <>
        <Organisation oid={line.member} /> <Badge tone="warning">{transferWords().matches[line.match]}</Badge>
      </>
    );
  return (
    <div class="stack">
      <p class="quiet">
        {isShared ? say.shared : proposed.length > 0 ? say.similar : say.unknown}
        {proposed.length > 1 && proposed.map((oid) => [" ", <Organisation oid={oid} />])}
      </p>
      <Picker
        {...{ "aria-label": say.memberFor(line.reference) }}
        source={organisations()}
        by={bank}
        value={member}
        onChange={setMember}
      />
      {canRemember && member && (
        <Option checked={remembers} onChange={setRemembers}>
          {say.remember}
        </Option>
      )}
      <Button
        disabled={!member}
        onClick={() => onAssign({ member, match: canRemember && remembers ? "chosen" : "once" })}
      >
        {say.assign}
      </Button>
    </div>
  );
}
