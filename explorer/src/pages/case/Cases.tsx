import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { shortDay } from "../../time.ts";
import { FileField } from "../home/FileField.tsx";
import { OpenTable } from "./OpenTable.tsx";
import { isOwn, type OpenCases, openCases, overdue } from "./open.ts";
import { words } from "./words.ts";

/** What has a deadline, and any other case by what somebody has in hand. */
export function Cases({ who }: { who: Who | undefined }) {
  const open = useLoaded((signal) => openCases(who, signal), [who?.oid]);
  const say = words();
  return (
    <Answer of={open}>
      {(found) => (
        <>
          <Sentence title={say.cases} at={String(found.nowMs)}>
            {say.waiting(found.cases.length, overdue(found))}
            {say.yours(found.cases.filter(isOwn).length)}
          </Sentence>
          <SearchField hint={say.find} button={say.openCase} page="case" isLarge />
          <FileField page="case" />
          <OpenTable of={found} />
          {!found.isWhole && <p class="quiet">{say.onlyObjections}</p>}
          <Standing of={found} />
        </>
      )}
    </Answer>
  );
}

function Standing({ of: { orders } }: { of: OpenCases }) {
  const say = words();
  const columns: Column<OpenCases["orders"][number]>[] = [
    {
      title: say.reach,
      show: ({ fields: { freeze } }) =>
        freeze?.subject ? (
          <TitleName id={freeze.subject} page="case" />
        ) : freeze?.data ? (
          <a href={to("case", freeze.data)}>{say.allTitles}</a>
        ) : (
          <Organisation oid={freeze?.organisation || freeze?.account?.oid || ""} />
        ),
      csv: ({ fields: { freeze } }) => freeze?.subject || freeze?.data || freeze?.organisation || "",
    },
    {
      title: say.regulator,
      show: ({ fields }) => <Organisation oid={fields.regulator ?? ""} />,
      csv: ({ fields }) => fields.regulator ?? "",
    },
    {
      title: say.reason,
      show: ({ fields }) => <UserText text={fields.freeze?.reason ?? ""} />,
      csv: ({ fields }) => fields.freeze?.reason ?? "",
    },
    {
      title: say.since,
      show: ({ fields }) => shortDay(Number(fields.from_s) * 1000),
      csv: ({ fields }) => fields.from ?? "",
    },
  ];
  return (
    <Table caption={say.standing} columns={columns} rows={orders} file="orders" empty={say.noStanding} />
  );
}
