// Computes the report from verified proofs. It is loaded on demand, because it contains the verifier.
import { assetReport, LedgerError, type ProvenAssetReport } from "circula";
import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { ApiProblem, askForText, problemOf, thisNode } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { downloadText } from "../../download.ts";
import { language } from "../../language.ts";
import { AssetTables } from "../../ledger/asset_report/AssetTables.tsx";
import { words } from "../../ledger/asset_report/words.ts";
import { useLoaded } from "../../loaded.ts";
import { checkProof, trustedPolicy, trustThisNode } from "../../proof/check.ts";
import { NotChecked } from "../../proof/Proof.tsx";
import { words as proofWords } from "../../proof/words.ts";

async function load(holder: string, year: string, signal: AbortSignal) {
  // This first proof renews an expired session, and the trust policy if the voters have changed.
  const first = await checkProof(
    await askForText(`/v1/proofs/income/${encodeURIComponent(holder)}/CNY`, { signal }),
  );
  if (first.reason === "policy") return "otherSigners";
  return assetReport(thisNode(signal), await trustedPolicy(), holder, Number(year)).catch((fault) => {
    if (fault instanceof LedgerError && fault.code === "E_PROOF") return "differs" as const;
    throw new ApiProblem(problemOf(fault));
  });
}

export default function ProvenReport({ holder, year }: { holder: string; year: string }) {
  const loaded = useLoaded((signal) => load(holder, year, signal), []);
  return (
    <Answer of={loaded} isPart>
      {(result) => {
        if (result === "otherSigners")
          return <NotChecked why={result} trust={() => void trustThisNode().then(loaded.again)} />;
        if (result === "differs")
          return (
            <Banner tone="down" title={proofWords().differs}>
              {proofWords().differsWhy}
            </Banner>
          );
        return <Report {...result} />;
      }}
    </Answer>
  );
}

function Report({ report, document }: ProvenAssetReport) {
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
        <span title={proofWords().meaning}>
          <Badge tone="valid">{proofWords().matches}</Badge>
        </span>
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
