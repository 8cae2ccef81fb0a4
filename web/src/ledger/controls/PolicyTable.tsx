import type { Shape } from "circula";
import type { ComponentChildren } from "preact";
import { money } from "../../amount.ts";
import { Table } from "../../components/Table.tsx";
import { textColumn } from "../columns.tsx";
import { optionLabel } from "../labels/labels.ts";
import { requiredKeys, typeLabel } from "./policy.ts";
import { words } from "./words.ts";

type Row = readonly [type: string, condition: string, requirement: string];

interface Props {
  readonly caption: string;
  readonly terms: Shape<"PolicyTerms"> | undefined;
  readonly actions?: ComponentChildren;
}

const payoutType = 29;

function rowOf(rule: Shape<"PolicyRule">, currency: string): Row {
  const say = words();
  const { record_type, min_amount_minor = "0", min_grade } = rule;
  const conditions = [
    min_amount_minor !== "0" && say.fromAmount(money(min_amount_minor, currency)),
    min_grade && say.fromGrade(min_grade),
  ];
  const keys = requiredKeys(rule).map(({ usage, count }) => `${count} × ${optionLabel("usage", usage)}`);
  return [typeLabel(record_type), conditions.filter(Boolean).join(" · ") || say.always, keys.join(" + ")];
}

export function PolicyTable({ terms = {}, ...table }: Props) {
  const say = words();
  const rows = (terms.approval_rules ?? []).map((rule) => rowOf(rule, terms.currency ?? ""));
  if (terms.registered_payouts_only) rows.push([typeLabel(payoutType), say.always, say.registeredAccount]);
  const columns = [say.recordType, say.applies, say.requires].map((title, at) =>
    textColumn<Row>(title, (row) => row[at] ?? ""),
  );
  return <Table {...table} columns={columns} rows={rows} empty={say.noRules} />;
}
