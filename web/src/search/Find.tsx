import { useEffect, useRef } from "preact/hooks";
import type { PageProps } from "../address.ts";
import type { Found } from "../api_types.ts";
import { Answer } from "../components/Answer.tsx";
import { Button } from "../components/Button.tsx";
import { EmptyState } from "../components/EmptyState.tsx";
import { FileField } from "../components/FileField.tsx";
import { Id } from "../components/Id.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { codeColumn, organisationColumn } from "../ledger/columns.tsx";
import { subjectKindLabel } from "../ledger/labels/labels.ts";
import { liveStatusColumn } from "../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../loaded.ts";
import { addressOf, search } from "./search.ts";
import { words } from "./words.ts";

export default function Find({ path: [query = ""] }: PageProps) {
  const pages = useRef(1);
  const results = useLoaded((signal) => search(query, pages.current, signal), [query]);
  const exact = results.value?.exact;
  useEffect(() => {
    if (exact) location.replace(exact);
  }, [exact]);
  if (exact) return null;

  const loadMore = () => {
    pages.current += 1;
    results.again();
  };
  const say = words();
  const isDigest = /^[0-9a-f]{64}$/.test(query);
  const empty = (
    <EmptyState title={isDigest ? say.nothingFile : say.nothing}>
      {isDigest ? say.nothingFileHelp : say.nothingHelp}
    </EmptyState>
  );
  return (
    <Answer of={results}>
      {({ found, hasMore }) => (
        <>
          <PageHeader title={say.search}>
            {isDigest ? <Id value={query} /> : <UserText text={query} />}
          </PageHeader>
          <Table
            caption={say.results}
            columns={foundColumns()}
            rows={found}
            rowKey={({ href }) => href}
            file="search"
            empty={empty}
            actions={hasMore && <Button onClick={loadMore}>{say.more}</Button>}
          />
          <FileField />
        </>
      )}
    </Answer>
  );
}

export function foundColumns(): Column<Found>[] {
  const say = words();
  const nameOf = ({ kind, title, name, id }: Found) =>
    kind === "block" ? `${say.block} ${id}` : (title ?? name ?? id);
  const numberOf = ({ certificate, voucher, id }: Found) => certificate || voucher || id;
  return [
    {
      title: say.name,
      show: (found) => [
        <UserText text={nameOf(found)} href={addressOf(found)} />,
        found.former_names?.map((name) => (
          <div class="quiet">
            {say.formerly} <UserText text={name} most={80} />
          </div>
        )),
      ],
      csv: nameOf,
    },
    codeColumn(say.kind, "kind", (kind) => (kind === "block" ? say.block : subjectKindLabel(kind))),
    {
      ...organisationColumn(say.holder, ({ title, oid }) => title && oid),
      csv: ({ title, name }) => (title && name) || "",
    },
    liveStatusColumn(
      ({ kind, id }) => `${kind}/${id}`,
      ({ status }) => status,
    ),
    { title: say.number, show: (found) => <Id value={numberOf(found)} />, csv: numberOf, isMinor: true },
  ];
}
