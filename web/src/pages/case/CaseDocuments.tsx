import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Table } from "../../components/Table.tsx";
import { DocumentLink } from "../../documents/DocumentLink.tsx";
import type { Listed } from "../../documents/list.ts";
import { words as documentWords, fieldName } from "../../documents/words.ts";
import { capitalised } from "../../language.ts";
import { organisationColumn, textColumn } from "../../ledger/columns.tsx";
import { subjectKindLabel } from "../../ledger/labels/labels.ts";
import { itemsMax } from "../../ledger/load_each.ts";
import { subjectAddress } from "../../ledger/subject_address.ts";
import type { Loaded } from "../../loaded.ts";
import { words } from "../../oversight/case_words.ts";
import type { loadDocuments } from "./documents.ts";

export type CaseDocuments = Loaded<Awaited<ReturnType<typeof loadDocuments>> | undefined>;

export default function DocumentTable({ of }: { of: CaseDocuments }) {
  const say = words();
  return (
    <Answer of={of} isPart>
      {(value) => (
        <>
          {value?.isTruncated && <Banner tone="info">{say.truncated(count(itemsMax))}</Banner>}
          <Table<Listed>
            caption={documentWords().documents}
            rows={value?.documents ?? []}
            rowKey={({ subject, document }) => `${subject} ${document.digest}`}
            columns={[
              textColumn(say.type, ({ document }) => capitalised(fieldName(document.field))),
              {
                title: say.belongsTo,
                show: ({ subject }) => (
                  <a href={subjectAddress(subject)}>{subjectKindLabel(subject.split("/")[0] ?? "")}</a>
                ),
              },
              { title: say.file, show: (listed) => <DocumentLink {...listed} /> },
              organisationColumn(say.uploadedBy, ({ document }) => document.uploaded_by),
            ]}
          />
        </>
      )}
    </Answer>
  );
}
