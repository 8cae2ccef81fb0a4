import {
  AmountParser,
  Comparison,
  contains,
  type DayRange,
  limits,
  orRefusal,
  type Profile,
  plainAmount,
  wholeMonths,
  widened,
} from "circula/internal";
import { readStatement, type Statement } from "circula/reconciliation";
import { Refusal } from "circula/tables";
import { useMemo, useState } from "preact/hooks";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { FileButton } from "../../components/Button.tsx";
import { Field } from "../../components/Field.tsx";
import { Grid, Section } from "../../components/Layout.tsx";
import { Stepper } from "../../components/Stepper.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useDrop } from "../../drop.ts";
import { language } from "../../language.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../month_end/bank_words.ts";
import { ReadingOptions, settingHint, TextOption } from "../../month_end/ReadingOptions.tsx";
import { dayMs, day as dayText } from "../../time.ts";
import { readLedgerAccount } from "./bank/ledger_account.ts";
import type { Books } from "./load.ts";
import { balanceText, daysOf, type Outcome, verdictOf } from "./outcome.ts";
import { Result } from "./Result.tsx";
import { findUnmatched } from "./unmatched.ts";

interface Inputs {
  readonly file?: { readonly name: string; readonly bytes: Uint8Array };
  readonly profile: Profile;
  readonly skipRows: readonly number[];
  /** The closing balance, if the user has entered one. */
  readonly typed?: string | undefined;
}

/** Kept in memory, so that the comparison runs again when the user returns from resolving a difference. */
let latest: { key: string; inputs: Inputs } | undefined;

function useInputs({ exchange, currency, month }: Books) {
  const key = `${exchange} ${currency} ${month}`;
  const [inputs, setInputs] = useState<Inputs>(
    latest?.key === key ? latest.inputs : { profile: {}, skipRows: [] },
  );
  if (inputs.file) latest = { key, inputs };
  return [inputs, (changes: Partial<Inputs>) => setInputs((before) => ({ ...before, ...changes }))] as const;
}

/** Compares a bank statement, or only its closing balance, with the ledger. The file stays in the browser. */
export default function Reconciliation({ books }: { books: Books }) {
  const say = words();
  const { currency } = books;
  const [{ file, profile, skipRows, typed }, update] = useInputs(books);
  const read = useMemo(
    () => file && orRefusal(() => readStatement(file.bytes, { ...profile, currency, skipRows })),
    [file, profile, currency, skipRows],
  );
  const [refusal, statement] = read instanceof Refusal ? [read, undefined] : [undefined, read];
  const loaded = useLoaded(async (signal) => statement && compare(statement, books, signal), [statement]);
  const compared = loaded.value?.statement === statement ? loaded.value : undefined;
  const { bank, ledger, period } = compared?.comparison ?? {};

  const take = async ([chosen]: Iterable<File> = []) => {
    if (chosen)
      update({ file: { name: chosen.name, bytes: await bytesOf(chosen) }, skipRows: [], typed: undefined });
  };
  useDrop(take);

  const text = typed ?? (bank ? plainAmount(bank.closingMinor, currency) : "");
  const closing = text && orRefusal(() => new AmountParser(currency, ".").parse({ text }, {}));
  const closingMinor = typeof closing === "bigint" ? closing : undefined;
  const outcome = file && compared && { ...compared, books, fileName: file.name, closingMinor };
  const step = outcome ? stepOf(outcome) : 0;
  const hasFailed = step > 1 && closingMinor !== ledger?.closingMinor;
  const steps = [
    { title: say.steps.file },
    { title: say.steps.balance, hasFailed, note: hasFailed && say.balanceDiffers },
    { title: say.steps.resolve },
  ];
  return (
    <>
      <Section>
        <Stepper steps={steps} current={step} />
        <Grid>
          <Field
            label={say.statement}
            hint={say.statementHint}
            error={file && refusal && refusalText(file.name, refusal)}
          >
            <FileButton kind={outcome ? undefined : "primary"} onFiles={take}>
              {say.chooseFile}
            </FileButton>
            {file && <UserText text={file.name} />}
          </Field>
          <TextOption
            name={say.balanceOn(dayText(period ? period.last * dayMs : books.endMs - 1))}
            hint={say.balanceHint}
            error={closing instanceof Refusal ? say.invalidAmount(money(123_456_789n, currency)) : undefined}
            currency={currency}
            value={text}
            onValue={(value) => update({ typed: value })}
          />
        </Grid>
        <p class="quiet">{say.notStored}</p>
        {file && (
          <ReadingOptions
            isStatement
            isNeeded={refusal?.setting !== undefined}
            currency={currency}
            profile={profile}
            onProfile={(changed) => update({ profile: changed })}
            skipRows={skipRows}
            onSkipRows={(rows) => update({ skipRows: rows })}
          />
        )}
      </Section>
      {statement && (
        <Answer of={loaded} isPart>
          {() => outcome && <Result of={outcome} />}
        </Answer>
      )}
      {!statement && closingMinor !== undefined && (
        <Banner
          tone={closingMinor === books.parts.bank ? "info" : "down"}
          title={balanceText(closingMinor - books.parts.bank, currency)}
        >
          {say.needsFile}
        </Banner>
      )}
    </>
  );
}

/** An incomplete month needs another statement, so it returns to the first step. */
function stepOf(outcome: Outcome): number {
  if (outcome.closingMinor === undefined) return 1;
  const verdict = verdictOf(outcome);
  return verdict === "reconciled" ? 3 : verdict === "differs" ? 2 : 0;
}

async function compare(statement: Statement, books: Books, signal: AbortSignal) {
  const { exchange, currency, month } = books;
  const period = periodOf(statement, month);
  const account = await readLedgerAccount(`account/bank/${exchange}@${exchange}/${currency}`, period, signal);
  const comparison = new Comparison(statement, account, period);
  return { statement, comparison, unmatched: await findUnmatched(comparison, books, signal) };
}

/** A dropped folder cannot be read, and is reported like an empty file. */
async function bytesOf(file: File): Promise<Uint8Array> {
  const content = file.slice(0, limits.file_bytes + 1).arrayBuffer();
  return new Uint8Array(await content.catch(() => new ArrayBuffer(0)));
}

/** The stated period; otherwise the page's month, unless the file is evidently for other months. */
function periodOf({ period, lines }: Statement, month: string): DayRange {
  const chosen = daysOf(month);
  if (period || lines.some(({ day }) => contains(chosen, day))) return period ?? chosen;
  return wholeMonths(lines.map(({ day }) => day).reduce<DayRange | undefined>(widened, undefined) ?? chosen);
}

const refusalText = (name: string, refusal: Refusal): string =>
  words().unreadable(name, language() === "zh" ? refusal.zh : refusal.message) + settingHint(refusal);
