import { orRefusal, type Sheet } from "circula/internal";
import { Refusal } from "circula/tables";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { TextInput } from "../components/Field.tsx";
import { FilterBar, Select } from "../components/FilterBar.tsx";
import { Option } from "../components/Form.tsx";
import { UserText } from "../components/UserText.tsx";
import { escaped } from "../components/visible_text.ts";
import { downloadFile } from "../download.ts";
import { language } from "../language.ts";
import { useLoaded } from "../loaded.ts";
import { headingRowOf, proposedSample, readSheets } from "./from_table.ts";
import { SampleRows } from "./SampleRows.tsx";
import { fieldTypes, readSample, type SampleField, sampleText } from "./sample.ts";
import { words } from "./words.ts";

interface Props {
  /** The seller's table. It never leaves the computer. */
  readonly source: File;
  /** The seller chose it as its data, and has not asked for a sample. */
  readonly isSuggested?: boolean;
  /** Receives the sample document after each change, or "" while there is none. */
  readonly onChange: (sample: File | "") => void;
}

interface Choices {
  readonly sheet: number;
  readonly headingRow?: number;
  readonly rows: number;
  /** By column. */
  readonly edits: Readonly<Record<number, Partial<SampleField> & { isOmitted?: boolean }>>;
}

const fileName = "sample.json";
/** Unasked, a shorter table shows only its fields. */
const shortTableRows = 50;

/** Outlives the editor, which a form removes during its review. */
const remembered = new WeakMap<File, Choices>();

export default function SampleEditor(props: Props) {
  const load = () =>
    readSheets(props.source).catch((fault) => (fault instanceof Refusal ? fault : new Refusal("empty")));
  return (
    <Answer of={useLoaded(load, [props.source])} isPart>
      {(read) =>
        read instanceof Refusal ? (
          <Unreadable cause={read} isSuggested={props.isSuggested} />
        ) : (
          <Editor {...props} sheets={read} />
        )
      }
    </Answer>
  );
}

const Unreadable = ({ cause, isSuggested }: { cause: Refusal; isSuggested: boolean | undefined }) => (
  <Banner tone={isSuggested ? "info" : "down"} title={words().unreadable}>
    <UserText text={language() === "zh" ? cause.zh : cause.message} most={600} />
  </Banner>
);

function Editor({ source, sheets, isSuggested, onChange }: Props & { sheets: readonly Sheet[] }) {
  const givesMuchAway = isSuggested && (sheets[0]?.rows.length ?? 0) < shortTableRows;
  const [choices, setChoices] = useState(
    remembered.get(source) ?? { sheet: 0, rows: givesMuchAway ? 0 : 5, edits: {} },
  );
  remembered.set(source, choices);
  const say = words();
  const sheet = sheets[choices.sheet] as Sheet;
  const { rows, edits, headingRow = headingRowOf(sheet) }: Choices = choices;
  const proposed = useMemo(() => orRefusal(() => proposedSample(sheet, headingRow)), [sheet, headingRow]);
  const all = proposed instanceof Refusal ? { fields: [], rows: [] } : proposed;
  const fields = all.fields.map((field, at) => ({ ...field, ...edits[at] }));
  const kept = <Item,>(items: readonly Item[]) => items.filter((_, at) => !edits[at]?.isOmitted);
  const text = sampleText({
    fields: kept(fields).map(({ name, type, description }) => ({
      name,
      type,
      description: description || undefined,
    })),
    rows: all.rows.slice(0, rows).map(kept),
  });
  const sample = readSample(text);
  useLayoutEffect(() => onChange(sample ? new File([text], fileName) : ""), [text]);

  const numbers = (label: string, value: number, options: [number, string][], to: (n: number) => Choices) =>
    options.length > 1 && (
      <Select
        {...{ label, value: String(value) }}
        options={options.map(([number, name]) => [String(number), name])}
        onChange={(number) => setChoices(to(Number(number)))}
      />
    );
  const edit = (at: number, change: Choices["edits"][number]) =>
    setChoices({ ...choices, edits: { ...edits, [at]: { ...edits[at], ...change } } });
  const sheetNames = sheets.map((one, at): [number, string] => [at, escaped(one.sheet)]);
  const firstRows = sheet.rows
    .slice(0, headingRow + 5)
    .map((row, at): [number, string] => [at, `${row.number}`]);
  const rowCounts = [0, 3, 5, 10].map((number): [number, string] => [number, `${number}`]);
  return (
    <div class="stack">
      <FilterBar>
        {numbers(say.sheet, choices.sheet, sheetNames, (at) => ({ sheet: at, rows, edits: {} }))}
        {numbers(say.headingRow, headingRow, firstRows, (at) => ({ ...choices, headingRow: at, edits: {} }))}
        {numbers(say.rows, rows, rowCounts, (number) => ({ ...choices, rows: number }))}
      </FilterBar>
      {fields.map(({ name, type, description = "", isOmitted }, at) => (
        <div class="sample-field">
          <Option checked={!isOmitted} onChange={(isOn) => edit(at, { isOmitted: !isOn })}>
            <UserText text={name} most={60} />
          </Option>
          <select
            aria-label={`${say.type}: ${name}`}
            value={type}
            onChange={(event) => edit(at, { type: event.currentTarget.value as SampleField["type"] })}
          >
            {fieldTypes.map((one) => (
              <option value={one}>{say.types[one]}</option>
            ))}
          </select>
          <TextInput
            aria-label={`${say.description}: ${name}`}
            placeholder={say.description}
            maxLength={200}
            value={description}
            onText={(text) => edit(at, { description: text })}
          />
        </div>
      ))}
      {proposed instanceof Refusal ? (
        <Unreadable cause={proposed} isSuggested={isSuggested} />
      ) : (
        <Banner tone={sample ? "warning" : "down"} title={sample ? say.becomesPublic : say.noSample}>
          {sample && [rows >= all.rows.length && <strong>{say.isWhole} </strong>, say.checkRows]}
        </Banner>
      )}
      {sample && <SampleRows {...sample} />}
      {sample && (
        <Button kind="link" onClick={() => downloadFile(fileName, text)}>
          {say.save}
        </Button>
      )}
    </div>
  );
}
