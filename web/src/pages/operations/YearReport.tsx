// Computes the report from verified proofs. It is loaded on demand, because it contains the verifier.
import { operationReport } from "circula";
import { Download } from "lucide-preact";
import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { downloadText } from "../../download.ts";
import { language } from "../../language.ts";
import { ReportTables } from "../../ledger/operation/ReportTables.tsx";
import { words as commonWords } from "../../ledger/operation/words.ts";
import { FromProofs, ReportProof } from "../../proof/FromProofs.tsx";
import type { OperationPage } from "./load.ts";
import { words } from "./words.ts";

export default function YearReport({
  page,
  year,
  reader,
}: {
  page: OperationPage;
  year: number;
  reader: string;
}) {
  const { id, fields } = page.operation;
  const say = words();
  const canFile =
    reader === fields.department && page.years?.some((row) => row.year === year && row.needsReport);
  const form = to("new", "attest year-report", { "scope.operation_id": id, "scope.year": String(year) });
  return (
    <>
      <PageHeader
        context={<a href={to("operation", id)}>{say.operation}</a>}
        title={commonWords().report(String(year))}
      />
      <FromProofs
        first={`operation_year/${id}/${year}`}
        compute={(node, policy) => operationReport(node, policy, id, year)}
      >
        {({ report, block, document }) => (
          <>
            <div class="spread">
              <ReportProof block={block} />
              <div class="actions">
                <Button
                  kind="primary"
                  icon={Download}
                  onClick={() =>
                    downloadText(`operation-report-${year}.html`, "text/html", document(language()))
                  }
                >
                  {say.download}
                </Button>
                {canFile && <Button href={form}>{say.file}</Button>}
              </div>
            </div>
            <ReportTables report={report} />
          </>
        )}
      </FromProofs>
    </>
  );
}
