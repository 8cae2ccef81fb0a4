import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { choiceWord, wordFor } from "../../ledger/words.ts";
import { isoDay, shortDay } from "../../time.ts";
import type { CaseRecord, Objection, Order } from "./load.ts";
import { words } from "./words.ts";

/** Who objects, and what regulators have ordered. */
export function Disputes({ of: { objections, orders, nameOf }, file }: { of: CaseRecord; file: string }) {
  const say = words();
  return (
    <>
      <Table
        caption={say.objections}
        columns={objectionColumns(nameOf)}
        rows={objections}
        file={`objections-${file}`}
        empty={say.noObjections}
      />
      <Table
        caption={say.orders}
        columns={orderColumns(nameOf)}
        rows={orders}
        file={`orders-${file}`}
        empty={say.noOrders}
      />
    </>
  );
}

const dayOf = (seconds: string) => (seconds === "0" ? "—" : shortDay(Number(seconds) * 1000));
const csvDay = (seconds: string) => (seconds === "0" ? "" : isoDay(Number(seconds) * 1000));
const lastDay = (seconds: string) => shortDay(Number(seconds) * 1000 - 1);

function objectionColumns(nameOf: CaseRecord["nameOf"]): Column<Objection>[] {
  const say = words();
  return [
    {
      title: say.objector,
      show: ({ fields }) => <Organisation oid={fields.objector} />,
      csv: ({ fields }) => nameOf(fields.objector),
    },
    {
      title: say.ground,
      show: ({ fields: { ground, note } }) => (
        <span>
          {choiceWord(ground)} {note && <UserText text={note} />}
        </span>
      ),
      csv: ({ fields: { ground, note } }) => `${ground}: ${note}`,
    },
    {
      title: say.decideBy,
      show: ({ fields }) => lastDay(fields.decide_by_s),
      csv: ({ fields }) => isoDay(Number(fields.decide_by_s) * 1000 - 1),
    },
    {
      title: say.outcome,
      show: ({ fields: { status, reason } }) => (
        <span>
          {wordFor(say.outcomes, status)} {reason && <UserText text={reason} />}
        </span>
      ),
      csv: ({ fields: { status, reason } }) => `${status}: ${reason}`,
    },
  ];
}

function orderColumns(nameOf: CaseRecord["nameOf"]): Column<Order>[] {
  const say = words();
  return [
    {
      title: say.regulator,
      show: ({ fields }) => <Organisation oid={fields.regulator} />,
      csv: ({ fields }) => nameOf(fields.regulator),
    },
    {
      title: say.reach,
      show: ({ fields: { freeze } }) => (
        <span>
          {freeze.subject ? <TitleName id={freeze.subject} /> : say.allTitles}{" "}
          {freeze.with_products && say.withProducts}
        </span>
      ),
      csv: ({ fields: { freeze } }) => (freeze.subject ? nameOf(freeze.subject) : say.allTitles),
    },
    {
      title: say.reason,
      show: ({ fields }) => <UserText text={fields.freeze.reason ?? ""} />,
      csv: ({ fields }) => fields.freeze.reason ?? "",
    },
    {
      title: say.since,
      show: ({ fields }) => dayOf(fields.from_s),
      csv: ({ fields }) => csvDay(fields.from_s),
    },
    {
      title: say.lifted,
      show: ({ fields }) => dayOf(fields.lifted_at_s),
      csv: ({ fields }) => csvDay(fields.lifted_at_s),
    },
  ];
}
