import { DownloadButton } from "../../components/DownloadButton.tsx";
import { words as shared } from "../../components/words.ts";
import { fault } from "../../documents/fault.ts";
import { downloadText } from "../../download.ts";
import { language } from "../../language.ts";
import { chineseIncomeCsv, incomeCsv } from "../../ledger/income/csv.ts";
import { documentOf } from "../../proof/check.ts";
import { detailsOf } from "../../proof/details.ts";
import { periodText } from "../../statements/periods.ts";
import { words } from "../../statements/words.ts";
import { loadIncome, type Payee, type Statement } from "./load.ts";

type Format = "html" | "csv" | "zh.csv";

/** Downloads a statement as one HTML file with its proof, or as CSV. In a list, the statement is loaded on demand. */
export function Downloads({ of }: { of: Statement | (Payee & { period: string }) }) {
  const say = words();

  const isLoaded = "proof" in of;
  const download = async (format: Format) =>
    save(isLoaded ? of : await loadIncome(of, of.period, new AbortController().signal), format);
  const button = (format: Format, text: string) => (
    <DownloadButton
      kind={isLoaded && format === "html" ? "primary" : undefined}
      label={`${text}, ${periodText(of.period)}`}
      save={() => download(format)}
    >
      {text}
    </DownloadButton>
  );
  return (
    <div class="actions">
      {button("html", isLoaded ? say.download : say.statement)}
      {language() === "zh" && button("zh.csv", shared().chineseCsv)}
      {button("csv", "CSV")}
    </div>
  );
}

async function save({ period, file, proven, lines, currency, names, nowMs }: Statement, format: Format) {
  if (!proven?.income) throw fault("INVALID_PROOF", words().invalidProof);
  const text =
    format === "html"
      ? await documentOf([file], await detailsOf(proven))
      : (format === "csv" ? incomeCsv : chineseIncomeCsv)(lines, currency, names, {
          ...proven.income,
          nowMs,
        });
  downloadText(`income-${period}.${format}`, format === "html" ? "text/html" : "text/csv", text);
}
