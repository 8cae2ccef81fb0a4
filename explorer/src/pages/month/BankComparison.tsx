import { plainAmount } from "circula";
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Field, FieldError } from "../../components/Field.tsx";
import { useDrop } from "../../drop.ts";
import { language } from "../../language.ts";
import { useLoaded } from "../../loaded.ts";
import { day as dayText, lastMoment } from "../../time.ts";
import { AmountParser } from "./bank/cell_amount.ts";
import { Comparison } from "./bank/comparison.ts";
import { contains, type DayRange, dayOf, msPerDay, wholeMonths, widened } from "./bank/days.ts";
import { readLedgerAccount } from "./bank/ledger_account.ts";
import type { Profile } from "./bank/read_options.ts";
import { Refusal } from "./bank/refusal.ts";
import type { Statement } from "./bank/statement.ts";
import { readStatement } from "./bank/statement_file.ts";
import { limits } from "./bank/vocabulary.ts";
import { words } from "./bank/words.ts";
import { Differences } from "./Differences.tsx";
import type { Books } from "./load.ts";
import { ReadingOptions } from "./ReadingOptions.tsx";

/** Compares a typed closing balance, or a bank statement, with the ledger. The file stays in the browser. */
export function BankComparison({ books }: { books: Books }): JSX.Element {
  const say = words();
  const { exchange, currency, month } = books;
  const [file, setFile] = useState<{ name: string; bytes: Uint8Array }>();
  const [profile, setProfile] = useState<Profile>({});
  const [skipRows, setSkipRows] = useState<readonly number[]>([]);
  const [typed, setTyped] = useState<string>();

  const read = useMemo(
    () => file && orRefusal(() => readStatement(file.bytes, { ...profile, currency, skipRows })),
    [file, profile, currency, skipRows],
  );
  const [refusal, statement] = read instanceof Refusal ? [read, undefined] : [undefined, read];
  const loaded = useLoaded(
    async (signal) => {
      if (!statement) return undefined;
      const period = periodOf(statement, month);
      const account = await readLedgerAccount(
        `account/bank/${exchange}@${exchange}/${currency}`,
        period,
        signal,
      );
      return { statement, comparison: new Comparison(statement, account, period) };
    },
    [statement, month],
  );
  const comparison = loaded.value?.statement === statement ? loaded.value?.comparison : undefined;

  const take = async (files: FileList | null | undefined): Promise<void> => {
    const [chosen] = files ?? [];
    if (!chosen) return;
    // A dropped folder cannot be read, and is reported like an empty file.
    const content = await chosen
      .slice(0, limits.file_bytes + 1)
      .arrayBuffer()
      .catch(() => new ArrayBuffer(0));
    setFile({ name: chosen.name, bytes: new Uint8Array(content) });
    setSkipRows([]);
    setTyped(undefined);
  };
  useDrop(take);

  const text = typed ?? (comparison?.bank ? plainAmount(comparison.bank.closingMinor, currency) : "");
  const closing = text && orRefusal(() => new AmountParser(currency, ".").parse({ text }, {}));
  const monthEnd = books.isOver ? say.closing(lastMoment(books.endMs)) : say.balanceNow;
  return (
    <section class="fields">
      <h2>{say.title}</h2>
      <Field
        label={comparison ? say.closing(dayText(comparison.period.last * msPerDay)) : monthEnd}
        error={closing instanceof Refusal ? say.invalidAmount(money(123_456_789n, currency)) : undefined}
      >
        <input
          inputMode="decimal"
          autocomplete="off"
          value={text}
          onChange={({ currentTarget }) => setTyped(currentTarget.value.trim())}
        />
      </Field>
      <p>
        <label class="file-field">
          <input
            type="file"
            onChange={async ({ currentTarget }) => {
              await take(currentTarget.files);
              currentTarget.value = ""; // so that the corrected file can be chosen again
            }}
          />
          <span>{say.statement}</span>
        </label>
        {say.statementHow}
      </p>
      <FieldError>{file && refusal && refusalText(file.name, refusal)}</FieldError>
      {file && (
        <ReadingOptions
          isNeeded={refusal?.setting !== undefined}
          currency={currency}
          profile={profile}
          onProfile={setProfile}
          skipRows={skipRows}
          onSkipRows={setSkipRows}
        />
      )}
      <p role="status" class="problem-sentence">
        {typeof closing === "bigint" &&
          differenceText(closing - (comparison?.ledger.closingMinor ?? books.parts.bank), currency)}
      </p>
      {statement && (
        <Answer of={loaded} isPart>
          {() => comparison && <Differences statement={statement} comparison={comparison} books={books} />}
        </Answer>
      )}
    </section>
  );
}

function orRefusal<Value>(read: () => Value): Value | Refusal {
  try {
    return read();
  } catch (fault) {
    if (fault instanceof Refusal) return fault;
    throw fault;
  }
}

/** The stated period; otherwise the page's month, unless the file is evidently for other months. */
function periodOf({ period, lines }: Statement, month: string): DayRange {
  const chosen = wholeMonths(widened(undefined, dayOf(`${month}-01`)));
  if (period || lines.some(({ day }) => contains(chosen, day))) return period ?? chosen;
  return wholeMonths(lines.map(({ day }) => day).reduce<DayRange | undefined>(widened, undefined) ?? chosen);
}

function refusalText(name: string, { message, zh, setting = "" }: Refusal): string {
  const say = words();
  const labels: Readonly<Record<string, string>> = say.settings;
  const label = labels[setting];
  return say.unreadable(name, language() === "zh" ? zh : message) + (label ? say.resolveWith(label) : "");
}

function differenceText(differenceMinor: bigint, currency: string): string {
  const say = words();
  if (differenceMinor === 0n) return say.agrees;
  return differenceMinor > 0n
    ? say.bankHasMore(money(differenceMinor, currency))
    : say.bankHasLess(money(-differenceMinor, currency));
}
