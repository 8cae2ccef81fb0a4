import { type Difference, dayOfDifference } from "circula/internal";
import { isoDate } from "circula/tables";
import { to } from "../../address.ts";
import { Badge } from "../../components/Badge.tsx";
import type { Column } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { amountColumn, dayColumn, linkedColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { subjectFields } from "../../ledger/queries.ts";
import { isObjectId, subjectAddress, subjectKey } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../month_end/bank_words.ts";
import { dayMs } from "../../time.ts";
import type { Books } from "./load.ts";
import type { Unmatched } from "./unmatched.ts";

export function differenceColumns(books: Books, unmatched: Unmatched): Column<Difference>[] {
  const { exchange, currency } = books;
  const say = words();
  return [
    {
      title: say.difference,
      show: ({ kind }) => (
        <Badge tone={kind === "other_reference" ? "info" : "warning"}>{say.differences[kind]}</Badge>
      ),
      csv: ({ kind }) => say.differences[kind],
    },
    dayColumn(say.roles.date, (row) => dayOfDifference(row) * dayMs),
    {
      title: say.roles.reference,
      show: ({ line }) => line?.references[0] && <UserText text={line.references[0]} most={60} />,
      csv: ({ line, movement }) => line?.references[0] ?? movement?.id ?? "",
    },
    {
      title: say.party,
      show: ({ movement }) =>
        movement && isObjectId(movement.id) && <Party key={movement.id} id={movement.id} />,
    },
    amountColumn(say.bank, ({ line }) => line?.amountMinor, currency),
    linkedColumn(
      amountColumn(say.ledger, ({ movement }) => movement?.amountMinor, currency),
      ({ movement }) =>
        movement && to("account", "bank", exchange, exchange, currency, isoDate(movement.posted).slice(0, 7)),
    ),
    {
      title: say.nextStep,
      show: (row) => {
        const status = row.line && unmatched.get(row.line);
        if (!status) return nextStep(row, books);
        return <a href={to("import", "deposits", { unmatched: exchange })}>{say.unmatchedStep[status]}</a>;
      },
    },
  ];
}

function Party({ id }: { id: string }) {
  const { value } = useLoaded(
    (signal) => subjectFields<{ oid?: string; payee?: string }>(subjectKey(id), signal),
    [id],
  );
  const oid = value?.oid ?? value?.payee;
  return oid ? <Organisation oid={oid} /> : null;
}

/** Under rules 1, a deposit has only the id of its record. */
const movementAddress = (id: string) => (isObjectId(id) ? subjectAddress(id) : to("record", id));

function nextStep({ kind, line, movement }: Difference, { exchange, currency, parts, isBank }: Books) {
  const { remedies, view, reviewPayouts, recordDeposit, reviewClearing, importStatement } = words();
  // A returned payout is a credit too.
  const isPayout = movement?.id.startsWith("po-") || ((movement ?? line)?.amountMinor ?? 0n) < 0n;
  const page = isPayout ? "payouts" : "deposits";
  const remedy = kind === "missing_in_ledger" ? page : kind;
  const unrecorded = isBank ? (
    <a href={to("import", "deposits", { exchange })}>{importStatement}</a>
  ) : isPayout ? (
    <a href={to(page)}>{reviewPayouts}</a>
  ) : (
    <a href={to(page, "new", { account: `${exchange}-${currency}` })}>{recordDeposit}</a>
  );
  return [
    movement ? (
      <a href={movementAddress(movement.id)}>{view[movement.id.startsWith("cy-") ? "cycles" : page]}</a>
    ) : (
      unrecorded
    ),
    <div class="quiet">{remedies[remedy]}</div>,
    !movement && parts.clearing !== undefined && <a href={to("clearing", { currency })}>{reviewClearing}</a>,
  ];
}
