import { to } from "../../address.ts";
import { money, moneyWithCode } from "../../amount.ts";
import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { dayColumn, linkedColumn, textColumn } from "../../ledger/columns.tsx";
import { channelOf, words } from "../../oversight/case_words.ts";
import { lastValid } from "../../time.ts";
import { byName } from "./by_name.ts";
import type { CaseRecord } from "./load.ts";
import type { Agreement, Deal } from "./money.ts";

export function Contracts({ of: record }: { of: CaseRecord }) {
  const say = words();
  const contracts: Column<Deal>[] = [
    byName(record).organisation(say.buyer, ({ fields }) => fields.buyer),
    byName(record).title(say.product, ({ fields }) => fields.product),
    byName(record).organisation(say.seller, ({ fields }) => fields.seller),
    linkedColumn(
      dayColumn(say.signed, ({ fields }) => Number(fields.signed_at_s) * 1000),
      ({ id }) => to("deal", id),
    ),
    { title: say.channel, show: ({ fields }) => channelOf(fields) },
    {
      ...textColumn(say.amount, ({ fields }: Deal) => moneyWithCode(fields.total_minor, fields.currency)),
      show: ({ fields }: Deal) => money(fields.total_minor, fields.currency),
      figures: true,
    },
  ];
  const agreements: Column<Agreement>[] = [
    byName(record).title(say.product, ({ fields }) => fields.product),
    textColumn(say.currency, ({ fields }) => fields.currency),
    dayColumn(say.effective, ({ fields }) => Number(fields.versions[0]?.from_s ?? 0) * 1000),
    textColumn(say.until, ({ fields }) => {
      const end = fields.versions.at(-1)?.to_s ?? "0";
      return end === "0" ? say.noEnd : lastValid(end);
    }),
    {
      title: say.terms,
      show: ({ id, terms }) => (
        <div class="row">
          {terms.map((subject, index) =>
            subject ? (
              <a href={to("object", subject.kind, id, String(index + 1))}>{say.version(index + 1)}</a>
            ) : (
              <span class="quiet">{say.confidential(index + 1)}</span>
            ),
          )}
        </div>
      ),
      csv: ({ id }) => id,
    },
  ];
  return (
    <>
      <Table
        caption={say.contracts}
        columns={contracts}
        rows={record.deals}
        file={`buyers-${record.id}`}
        empty={say.noContracts}
      />
      <Table
        caption={say.revenueAgreements}
        columns={agreements}
        rows={record.money.agreements}
        file={`case-agreements-${record.id}`}
        empty={say.noAgreements}
      />
    </>
  );
}
