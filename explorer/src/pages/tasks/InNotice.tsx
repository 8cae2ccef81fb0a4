import { Answer } from "../../components/Answer.tsx";
import { Table } from "../../components/Table.tsx";
import { nameColumn, organisationColumn } from "../../ledger/columns.tsx";
import { asTitle, type Title, type TitleFields } from "../../ledger/holdings.ts";
import { relatedTo } from "../../ledger/related.ts";
import { useLoaded } from "../../loaded.ts";
import { moment } from "../../time.ts";
import { refresh } from "./queue.ts";
import { words } from "./words.ts";

const noticeEndMs = ({ fields }: Title) => Number(fields.notice_ends_s) * 1000;

/** Approved applications, which have no task until their notice period ends. */
export function InNotice({ registrar, nowMs }: { registrar: string; nowMs: number }) {
  const say = words();
  const applications = useLoaded(
    (signal) => relatedTo<TitleFields>(`org/${registrar}`, ["asset", "product"], signal, { open: true }),
    [registrar],
    refresh,
  );
  return (
    <Answer of={applications} isPart>
      {(subjects) => {
        const rows = subjects
          .filter(({ fields }) => fields.status === "notice" && fields.registrar === registrar)
          .map(asTitle)
          .filter((title) => noticeEndMs(title) > nowMs)
          .sort((one, other) => noticeEndMs(one) - noticeEndMs(other));
        if (rows.length === 0) return null;
        return (
          <Table<Title>
            caption={say.inNotice}
            rows={rows}
            columns={[
              nameColumn(say.data, "title", (title) => title),
              organisationColumn(say.party, ({ fields }) => fields.applicant ?? fields.maker),
              { title: say.certificate, show: (title) => say.issuableFrom(moment(noticeEndMs(title))) },
            ]}
          />
        );
      }}
    </Answer>
  );
}
