import type { Shape } from "circula";
import type { PageProps } from "../../address.ts";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { capitalised, locale } from "../../language.ts";
import { nameColumn, organisationColumn, textColumn } from "../../ledger/columns.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { ledgerTime, publicSubjects } from "../../ledger/queries.ts";
import { LiveStatus } from "../../ledger/restriction/Restriction.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import type { KnownTitle } from "../../ledger/titles.ts";
import { knownTitle, stateOf } from "../../ledger/titles.ts";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { certificateColumn } from "./CertificateLink.tsx";
import { typeName, words } from "./words.ts";

type Row = KnownTitle & { readonly applicant: string | undefined };

/** The public register of assets and products. */
export default function Titles({ query }: PageProps) {
  const register = useLoaded(loadTitles, [], { hasPreview: true });
  const say = words();
  const filters = { type: query.get("type") ?? "", status: query.get("status") ?? "" };
  const select = (name: keyof typeof filters, options: [string, string][]) => (
    <Select
      label={say[name]}
      value={filters[name]}
      options={[["", say.any], ...options]}
      onChange={(value) => location.replace(to("titles", { ...filters, [name]: value }))}
    />
  );
  const matches = ({ id, status }: Row) =>
    titleSubject(id).startsWith(filters.type) && ["", status].includes(filters.status);
  const statusesOf = (rows: Row[]) => [...new Set(rows.map(({ status }) => status))].sort();
  return (
    <>
      <PageHeader
        title={say.register}
        actions={<Button href={to("certificate")}>{say.checkCertificate}</Button>}
      />
      <Answer of={register} isPart>
        {(rows) => (
          <>
            <FilterBar>
              {select("type", Object.entries(say.types))}
              {select(
                "status",
                statusesOf(rows).map((status) => [
                  status,
                  capitalised(wordFor(ledgerWords().states, status)),
                ]),
              )}
            </FilterBar>
            <Table
              caption={say.pages.titles}
              columns={columns()}
              rows={rows.filter(matches)}
              empty={say.noTitles}
              file={register.isPreview ? undefined : "title-register"}
            />
            <p class="quiet">{say.limit}</p>
          </>
        )}
      </Answer>
    </>
  );
}

function columns(): Column<Row>[] {
  const say = words();
  return [
    nameColumn(say.name, "title", (row) => row),
    { ...textColumn(say.type, ({ id }: Row) => typeName(id)), isMinor: true },
    organisationColumn(say.applicant, ({ applicant }) => applicant),
    certificateColumn(({ certificate }) => certificate),
    {
      ...statusColumn<Row>(({ status }) => status),
      show: ({ id, status }) => <LiveStatus subject={titleSubject(id)} status={status} />,
    },
  ];
}

/** By name, with refused applications last. */
async function loadTitles(signal: AbortSignal): Promise<Row[]> {
  type Fields = Partial<Shape<"AssetState"> & Shape<"ProductState">>;
  const [nowMs, ...lists] = await Promise.all([
    ledgerTime(signal),
    publicSubjects<Fields>("asset/", signal),
    publicSubjects<Fields>("product/", signal),
  ]);
  const collator = new Intl.Collator(locale(), { numeric: true });
  return lists
    .flat()
    .filter(({ id }) => !id.includes("/"))
    .map(({ id, fields }) => {
      const title = knownTitle(id, fields);
      return {
        ...title,
        status: stateOf(title, nowMs),
        applicant: fields.applicant ?? fields.maker,
      };
    })
    .sort(
      (a, b) =>
        Number(a.status === "refused") - Number(b.status === "refused") || collator.compare(a.name, b.name),
    );
}
