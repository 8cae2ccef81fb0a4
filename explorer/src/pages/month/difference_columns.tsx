import { to } from "../../address.ts";
import { Badge } from "../../components/Badge.tsx";
import type { Column } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { amountColumn, dayColumn, linkedColumn } from "../../ledger/columns.tsx";
import { type Difference, dayOfDifference } from "./bank/comparison.ts";
import { isoDate, msPerDay } from "./bank/days.ts";
import { words } from "./bank/words.ts";
import type { Books } from "./load.ts";

export function differenceColumns({ exchange, currency }: Books): Column<Difference>[] {
  const say = words();
  return [
    {
      title: say.difference,
      show: ({ kind }) => (
        <Badge tone={kind === "other_reference" ? "info" : "warning"}>{say.differences[kind]}</Badge>
      ),
      csv: ({ kind }) => say.differences[kind],
    },
    dayColumn(say.roles.date, (row) => dayOfDifference(row) * msPerDay),
    {
      title: say.roles.reference,
      show: ({ line }) => line?.references[0] && <UserText text={line.references[0]} most={60} />,
      csv: ({ line, movement }) => line?.references[0] ?? movement?.id ?? "",
    },
    amountColumn(say.bank, ({ line }) => line?.amountMinor, currency),
    linkedColumn(
      amountColumn(say.ledger, ({ movement }) => movement?.amountMinor, currency),
      ({ movement }) =>
        movement && to("account", "bank", exchange, exchange, currency, isoDate(movement.posted).slice(0, 7)),
    ),
    { title: say.nextStep, show: (row) => nextStep(row, `${exchange}-${currency}`) },
  ];
}

function nextStep({ kind, line, movement }: Difference, account: string) {
  const { remedies, review, recordDeposit } = words();
  // A returned payout is a credit too.
  const isPayout = movement?.id.startsWith("po-") || ((movement ?? line)?.amountMinor ?? 0n) < 0n;
  const page = isPayout ? "payouts" : "deposits";
  const remedy = kind === "missing_in_ledger" ? page : kind;
  return [
    remedy === "deposits" ? (
      <a href={to(page, "new", { account })}>{recordDeposit}</a>
    ) : (
      <a href={isPayout ? to(page) : to(page, { account })}>{review[page]}</a>
    ),
    <div class="quiet">{remedies[remedy]}</div>,
  ];
}
