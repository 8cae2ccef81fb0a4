import { plainAmount } from "circula/internal";
import { downloadFile } from "../../../download.ts";
import { words as fundsWords } from "../../../funds/words.ts";
import { isoMoment, moment } from "../../../time.ts";
import type { RunRow } from "./load.ts";
import { words } from "./words.ts";
import { type WorkbookCell, workbook, workbookType } from "./workbook.ts";

/** A copy is marked in its name and its first row. */
export function saveRun(rows: readonly RunRow[], runMs: number, isCopy: boolean): void {
  const say = words();
  const { holder, accountBank, number } = fundsWords();
  const lines = rows.flatMap(({ account, task: { fields, transfer_reference = "" } }): WorkbookCell[][] => {
    const amount = { decimal: plainAmount(BigInt(fields.amount_minor), fields.currency) };
    return account
      ? [[account.holder, account.bank, account.number, amount, fields.currency, transfer_reference]]
      : [];
  });
  const file = workbook([
    ...(isCopy ? [[say.copyMark(moment(runMs))]] : []),
    [holder, accountBank, number, say.amount, say.currency, say.transferReference],
    ...lines,
  ]);
  const time = isoMoment(runMs).slice(0, 19).replace("T", "-").replaceAll(":", "");
  downloadFile(`payment-run-${time}${isCopy ? `-${say.copyName}` : ""}.xlsx`, file, workbookType);
}
