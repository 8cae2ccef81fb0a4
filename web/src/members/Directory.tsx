import type { Shape } from "circula";
import { type PageProps, to } from "../address.ts";
import type { RelatedSubject } from "../api_types.ts";
import { Answer } from "../components/Answer.tsx";
import { FilterBar, Select } from "../components/FilterBar.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { Table } from "../components/Table.tsx";
import { nameColumn, textColumn } from "../ledger/columns.tsx";
import { industryName, regionName } from "../ledger/places.ts";
import { publicSubjects } from "../ledger/queries.ts";
import { memberStatus, statusColumn } from "../ledger/Status.tsx";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import { useLoaded } from "../loaded.ts";
import { roleNames, words } from "./words.ts";

type Member = RelatedSubject<Shape<"OrgState">>;

const loadOrganisations = (signal: AbortSignal) => publicSubjects<Member["fields"]>("org/", signal);

const traders = ["provider", "merchant", "buyer", "broker"];

/** An organisation that no exchange admitted can have an account at any of them. */
export const loadMembers = async (exchange: string, signal: AbortSignal) =>
  (await loadOrganisations(signal)).filter(({ fields: { admitted_by, kinds } }) =>
    admitted_by ? admitted_by === exchange : kinds.some((kind) => traders.includes(kind)),
  );

export default function Directory({ page, query }: PageProps) {
  const organisations = useLoaded(loadOrganisations, []);
  return (
    <>
      <PageHeader title={words().organisations} />
      <Answer of={organisations} isPart>
        {(rows) => <DirectoryTable rows={rows} page={page} query={query} />}
      </Answer>
    </>
  );
}

interface Facet {
  readonly name: "role" | "region" | "industry" | "status";
  readonly values: (fields: Member["fields"]) => readonly string[];
  readonly label: (value: string) => string;
}

const facets: readonly Facet[] = [
  { name: "role", values: ({ kinds }) => kinds, label: (kind) => roleNames([kind]) },
  { name: "region", values: ({ profile }) => [profile?.region?.slice(0, 2) ?? ""], label: regionName },
  { name: "industry", values: ({ profile }) => [profile?.industry?.slice(0, 1) ?? ""], label: industryName },
  {
    name: "status",
    values: (fields) => [memberStatus(fields)],
    label: (status) => wordFor(ledgerWords().states, status),
  },
];

interface Props extends Pick<PageProps, "page" | "query"> {
  readonly rows: readonly Member[];
}

/** The filters are kept in the address, so that they survive a visit to a profile. */
export function DirectoryTable({ rows, page, query }: Props) {
  const say = words();
  const matches = ({ fields }: Member) =>
    facets.every(({ name, values }) => {
      const wanted = query.get(name);
      return !wanted || values(fields).includes(wanted);
    });
  return (
    <>
      <FilterBar>
        {facets.map(({ name, values, label }) => {
          const chosen = query.get(name) ?? "";
          const present = [...new Set([chosen, ...rows.flatMap(({ fields }) => values(fields))])]
            .filter(Boolean)
            .sort();
          return (
            present.length > 0 && (
              <Select
                key={name}
                label={say[name]}
                value={chosen}
                options={[["", say.all], ...present.map((value) => [value, label(value)] as const)]}
                onChange={(value) =>
                  location.replace(to(page, { ...Object.fromEntries(query), [name]: value }))
                }
              />
            )
          );
        })}
      </FilterBar>
      <Table<Member>
        caption={say.directory}
        rows={rows.filter(matches)}
        file={page}
        empty={say.noOrganisations}
        columns={[
          nameColumn(say.name, "organisation", ({ id, fields }) => ({
            id,
            name: fields.profile?.name ?? id,
          })),
          textColumn(say.role, ({ fields }) => roleNames(fields.kinds)),
          textColumn(say.region, ({ fields }) => regionName(fields.profile?.region ?? "") || say.nationwide),
          { ...textColumn(say.code, ({ id }) => id), isMinor: true },
          statusColumn(({ fields }) => memberStatus(fields)),
        ]}
      />
    </>
  );
}
