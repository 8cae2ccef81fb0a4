import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { ledgerTime, subjectFields } from "../../ledger/queries.ts";
import { type ExportTotals, loadTerms, thresholdsText } from "../../ledger/security/exports.ts";
import { words } from "../../ledger/security/words.ts";
import { useLoaded } from "../../loaded.ts";
import { isoDay } from "../../time.ts";
import type { AssistantProps } from "../model.ts";

async function load(by: string, signal: AbortSignal) {
  const year = isoDay(await ledgerTime(signal)).slice(0, 4);
  return Promise.all([loadTerms(signal), subjectFields<ExportTotals>(`exports/${by}/${year}`, signal)]);
}

/** The figures from which an exporter chooses its route. */
export function ExportAllowance({ by }: AssistantProps) {
  return (
    <Answer of={useLoaded((signal) => load(by, signal), [by])} isPart>
      {([terms, totals]) =>
        terms && (
          <Banner
            tone="info"
            title={words().exported(count(totals?.persons ?? 0), count(totals?.sensitive_persons ?? 0))}
          >
            {thresholdsText(terms)}
          </Banner>
        )
      }
    </Answer>
  );
}
