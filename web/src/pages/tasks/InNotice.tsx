import { type Column, LoadedTable } from "../../components/Table.tsx";
import { nameColumn, organisationColumn } from "../../ledger/columns.tsx";
import { asTitle, type Title, type TitleFields } from "../../ledger/holdings.ts";
import { relatedTo } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { refresh } from "../../tasks/queue.ts";
import { words } from "../../tasks/words.ts";
import { moment } from "../../time.ts";

const noticeEndMs = ({ fields }: Title) => Number(fields.notice_ends_s) * 1000;

/** Approved applications, which have no task until their notice period ends. */
export function InNotice({ registrar, nowMs }: { registrar: string; nowMs: number }) {
  const say = words();
  const load = async (signal: AbortSignal) =>
    (await relatedTo<TitleFields>(`org/${registrar}`, ["asset", "product"], signal, { open: true }))
      .filter(({ fields }) => fields.status === "notice" && fields.registrar === registrar)
      .map(asTitle)

      .sort((one, other) => noticeEndMs(one) - noticeEndMs(other));
  const columns: Column<Title>[] = [
    nameColumn(say.dataOrProduct, "title", (title) => title),
    organisationColumn(say.organisation, ({ fields }) => fields.applicant ?? fields.maker),
    { title: say.certificate, show: (title) => say.issuableFrom(moment(noticeEndMs(title))) },
  ];
  const loaded = useLoaded(load, [registrar], refresh);
  const value = loaded.value?.filter((title) => noticeEndMs(title) > nowMs);
  return <LoadedTable of={{ ...loaded, value }} isOptional caption={say.inNotice} columns={columns} />;
}
