// An operation's yearly report, for its page and for the offline verifier.
import type { OperationReport } from "circula";
import { operationWords } from "circula/internal";
import { money, share } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { language } from "../../language.ts";
import { day, moment } from "../../time.ts";
import { priceCap } from "./price_cap.ts";
import { words } from "./words.ts";

const tones = {
  provisional: "pending",
  no_revenue_cap: "info",
  within_tolerance: "valid",
  beyond_tolerance: "warning",
} as const;
const named = ({ name }: { name: string }) => <UserText text={name} most={80} />;
const dayOf = (date: string) => day(Date.parse(`${date}T00:00:00+08:00`));

export function ReportTables({ report }: { report: OperationReport }) {
  const label = operationWords(language());
  const say = words();
  const { currency } = report;
  const side = (
    <>
      <Section title={say.terms}>
        <Facts
          rows={[
            [label.department, named(report.department)],
            [label.operator, named(report.operator)],
            [label.first_day, dayOf(report.first_day)],
            [label.last_day, dayOf(report.last_day)],
            [say.asOf, moment(report.proven_ms)],
            [say.notProven, label.unproven],
          ]}
        />
      </Section>
      <Table
        caption={label.resources}
        columns={[{ title: say.data, show: named }]}
        rows={report.resources}
        empty={label.none}
      />
    </>
  );
  return (
    <>
      <Banner tone={tones[report.conclusion]}>{label[report.conclusion]}</Banner>
      <Columns side={side}>
        <Table
          caption={label.figures}
          rows={report.figures}
          columns={[
            {
              title: say.item,
              show: ({ item }) =>
                item === "income" || item === "revenue_cap" ? <strong>{label[item]}</strong> : label[item],
            },
            {
              title: say.value,
              figures: true,
              show: (one) => ("ppm" in one ? share(one.ppm) : money(one.amount_minor, currency)),
            },
          ]}
        />
        <Table
          caption={label.products}
          rows={report.products}
          columns={[
            { title: say.product, show: named },
            { title: say.priceCap, figures: true, show: (product) => priceCap({ ...product, currency }) },
          ]}
          empty={label.none}
        />
      </Columns>
    </>
  );
}
