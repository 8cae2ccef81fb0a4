import { useMemo } from "preact/hooks";
import type { PageProps } from "../../address.ts";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { capitalised } from "../../language.ts";
import { nameColumn, organisationColumn, textColumn } from "../../ledger/columns.tsx";
import { asTitle, type Title, titlesPath } from "../../ledger/holdings.ts";
import { titleSubject } from "../../ledger/names.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import { LiveStatus } from "../../ledger/restriction/Restriction.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import { stateOf } from "../../ledger/titles.ts";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { listAt, useList } from "../../loaded_list.ts";
import { certificateColumn } from "../../titles/CertificateLink.tsx";
import { typeName, words } from "../../titles/words.ts";

const statuses = ["applied", "notice", "certified", "lapsed", "suspended", "refused", "cancelled", "revoked"];

/** The public register of assets and products, the newest first. */
export default function Titles({ query }: PageProps) {
  const say = words();
  const filters = { type: query.get("type") ?? "", status: query.get("status") ?? "" };
  const kind = Object.hasOwn(say.types, filters.type) ? filters.type : "";
  const register = useList(listAt(titlesPath({ kind }), asTitle));
  const clock = useLoaded(ledgerTime, []);
  const nowMs = clock.value ?? 0;
  const value = useMemo(
    () => register.value?.filter((title) => ["", stateOf(title, nowMs)].includes(filters.status)),
    [register.value, nowMs, filters.status],
  );
  const select = (name: keyof typeof filters, options: [string, string][]) => (
    <Select
      label={say[name]}
      value={filters[name]}
      options={[["", say.any], ...options]}
      onChange={(value) => location.replace(to("titles", { ...filters, [name]: value }))}
    />
  );
  return (
    <>
      <PageHeader
        title={say.register}
        actions={<Button href={to("certificate")}>{say.checkCertificate}</Button>}
      />
      <FilterBar>
        {select("type", Object.entries(say.types))}
        {select(
          "status",
          statuses.map((status) => [status, capitalised(wordFor(ledgerWords().states, status))]),
        )}
      </FilterBar>
      <Answer of={clock} isPart>
        {() => (
          <LoadedTable<Title>
            of={{ ...register, value }}
            caption={say.pages.titles}
            columns={columns(nowMs)}
            empty={say.noTitles}
            file="title-register"
          />
        )}
      </Answer>
      <p class="quiet">{say.limit}</p>
    </>
  );
}

function columns(nowMs: number): Column<Title>[] {
  const say = words();
  return [
    nameColumn(say.name, "title", (row) => row),
    { ...textColumn(say.type, ({ id }: Title) => typeName(id)), isMinor: true },
    organisationColumn(say.applicant, ({ fields }) => fields.applicant ?? fields.maker),
    certificateColumn(({ certificate }) => certificate),
    {
      ...statusColumn<Title>((title) => stateOf(title, nowMs)),
      show: (title) => <LiveStatus subject={titleSubject(title.id)} status={stateOf(title, nowMs)} />,
    },
  ];
}
