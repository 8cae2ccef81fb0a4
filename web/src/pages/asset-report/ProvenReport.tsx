// Computes the report from verified proofs. It is loaded on demand, because it contains the verifier.

import { assetReport, LedgerError, type ProvenAssetReport } from "circula";
import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { downloadText } from "../../download.ts";
import { language } from "../../language.ts";
import { AssetTables } from "../../ledger/asset_report/AssetTables.tsx";
import { words } from "../../ledger/asset_report/words.ts";
import { FromProofs, ReportProof } from "../../proof/FromProofs.tsx";

export default function ProvenReport({ holder, year }: { holder: string; year: string }) {
  return (
    <FromProofs
      first={`income/${encodeURIComponent(holder)}/CNY`}
      compute={(node, policy) => assetReport(node, policy, holder, Number(year))}
    >
      {(result) => <Report {...result} />}
    </FromProofs>
  );
}

function Report({ report, block, document }: ProvenAssetReport) {
  const say = words();
  const [isTooLarge, setTooLarge] = useState(false);
  const save = () => {
    try {
      downloadText(`asset-report-${report.year}.html`, "text/html", document(language()));
    } catch (fault) {
      if (!(fault instanceof LedgerError && fault.code === "E_LIMIT")) throw fault;
      setTooLarge(true);
    }
  };
  return (
    <>
      <div class="spread">
        <ReportProof block={block} />
        <Button kind="primary" icon={Download} onClick={save}>
          {say.download}
        </Button>
      </div>
      {isTooLarge && <Banner tone="down">{say.tooLarge}</Banner>}
      <AssetTables
        report={report}
        titleAddress={(id) => to("title", id, { at: report.as_of.slice(0, 10) })}
        emptyAction={<Button href={to("data")}>{say.myData}</Button>}
      />
    </>
  );
}
