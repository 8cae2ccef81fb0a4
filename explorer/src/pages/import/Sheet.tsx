// Lets the user assign a sheet's headings to columns, and then starts the import.
import { isJsonObject, shownText } from "circula";
import { excerpts } from "circula/tables";
import { useState } from "preact/hooks";
import type { Who } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button, FileButton } from "../../components/Button.tsx";
import { Field, FieldError } from "../../components/Field.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { Section } from "../../components/Layout.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Submitter } from "../../draft/Submitter.tsx";
import { fileDigest } from "../../file_digest.ts";
import { Picker } from "../../forms/controls/Picker.tsx";
import { organisations } from "../../forms/sources.ts";
import { type Language, language } from "../../language.ts";
import { useLoaded } from "../../loaded.ts";
import { columnNamed, columnsOf, type ImportColumn, type Kind } from "./definition.ts";
import { Run } from "./Run.tsx";
import { digestColumns, type InputRow, type Mapping, mapRows, resolveFiles, scalarCell } from "./rows.ts";
import { matchColumns, type Source } from "./source.ts";
import { words } from "./words.ts";

interface Props {
  readonly kind: Kind;
  readonly who: Who;
  readonly source: Source;
}

/** The position of a column whose heading occurs several times, until the user chooses one. */
const undecided = -1;

/** The mappings used since the page was loaded, so that a corrected file keeps its own. */
const usedMappings = new Map<string, Mapping>();

function suggestedMapping({ kind, source }: Props): Mapping {
  const matches = Array.from(matchColumns(kind, source.headings), ([name, found]) => [
    name,
    found.length > 1 ? undecided : found[0],
  ]);
  return { positions: Object.fromEntries(matches), defaults: {} };
}

async function digestsOf(files: readonly File[], signal: AbortSignal): Promise<Map<string, string>> {
  const digests = new Map<string, string>();
  for (const file of files) {
    // The cells that name an unreadable file are reported as problems.
    const digest = signal.aborted ? "" : await fileDigest(file, { signal }).catch(() => "");
    if (digest) digests.set(file.name, digest);
  }
  return digests;
}

export function Sheet(props: Props) {
  const { kind, who, source } = props;
  const say = words();
  const layout = JSON.stringify([who.oid, kind, source.headings]);
  const [mapping, setMapping] = useState(() => usedMappings.get(layout) ?? suggestedMapping(props));
  // The default must not follow the page's language, because titles identify assets and products.
  const [preferred, setPreferred] = useState<Language>("zh");
  const [files, setFiles] = useState<readonly File[]>([]);
  const [input, setInput] = useState<readonly InputRow[]>();
  const hashed = useLoaded(
    async (signal) => ({ files, digests: await digestsOf(files, signal) }),
    [files],
  ).value;
  const digests = hashed?.files === files ? hashed.digests : undefined;

  const headingOf = (name: string) =>
    source.headings[mapping.positions[name] ?? -1] ?? columnNamed(kind, name)?.[language()] ?? name;
  if (input)
    return (
      <Submitter>
        {() => (
          <Run
            kind={kind}
            who={who}
            input={input}
            language={preferred}
            headingOf={headingOf}
            onBack={() => setInput(undefined)}
          />
        )}
      </Submitter>
    );

  const start = () => {
    const rows = mapRows(kind, source, mapping);
    resolveFiles(kind, rows, digests ?? new Map());
    usedMappings.set(layout, mapping);
    setInput(rows);
  };
  const used = Object.values(mapping.positions).filter((position) => position !== undefined);
  const outer = (heading = "") => heading.split(".")[0] ?? "";
  const ignored = [...new Set(source.headings.map(outer))].filter(
    (heading) => /^[^@]/.test(heading) && !used.some((at) => outer(source.headings[at]) === heading),
  );
  const isNested = source.rows.some(({ cells }) => used.flatMap((at) => cells[at]).some(isJsonObject));
  const takesFiles = digestColumns(kind).some(
    ({ name }) => mapping.positions[name] !== undefined || mapping.defaults[name],
  );
  return (
    <>
      {ignored.length > 0 && (
        <Banner tone="info" title={say.ignored}>
          <UserText text={excerpts(ignored)} most={600} />
        </Banner>
      )}
      <ColumnTable {...props} mapping={mapping} onChange={setMapping} />
      <Section>
        {isNested && (
          <FilterBar>
            <Select<Language>
              label={say.textLanguage}
              value={preferred}
              options={[
                ["zh", "中文"],
                ["en", "English"],
              ]}
              onChange={setPreferred}
            />
          </FilterBar>
        )}
        {takesFiles && (
          <Field label={say.dataFiles} hint={say.dataFilesHint} optional>
            <FileButton multiple onFiles={setFiles}>
              {say.chooseFiles}
            </FileButton>
            <span role="status">
              {files.length > 0 && (digests ? say.filesRead(digests.size) : say.readingFiles)}
            </span>
          </Field>
        )}
        <p class="quiet">{say.privacy}</p>
        <div class="actions">
          <Button
            kind="primary"
            disabled={!digests || used.length === 0 || used.includes(undecided)}
            onClick={start}
          >
            {say.check}
          </Button>
        </div>
      </Section>
    </>
  );
}

function ColumnTable({
  kind,
  who,
  source,
  mapping,
  onChange,
}: Props & { mapping: Mapping; onChange: (next: Mapping) => void }) {
  const say = words();
  const { positions, defaults } = mapping;
  const [showsAll, setShowsAll] = useState(false);
  const heading = ({ name, [language()]: label }: ImportColumn) => {
    const assign = (value: string) =>
      onChange({ defaults, positions: { ...positions, [name]: value ? Number(value) : undefined } });
    return (
      <>
        <select
          aria-label={say.headingFor(label)}
          value={positions[name] ?? ""}
          onChange={(event) => assign(event.currentTarget.value)}
        >
          <option value="">{say.unused}</option>
          {source.headings.map((text, at) => (
            <option value={at}>{`${at + 1}. ${shownText(text.slice(0, 30))}`}</option>
          ))}
        </select>
        {positions[name] === undecided && <FieldError>{say.ambiguous}</FieldError>}
      </>
    );
  };
  const fallback = ({ name, [language()]: label, default: usual }: ImportColumn) => {
    const set = (value: string) => onChange({ positions, defaults: { ...defaults, [name]: value } });
    const control = { "aria-label": say.defaultFor(label), value: defaults[name] ?? "" };
    return name === "owner" || name === "exchange" ? (
      <Picker
        {...control}
        source={organisations(name === "exchange" ? name : undefined)}
        by={who.oid}
        optional
        onChange={set}
      />
    ) : (
      <input
        {...control}
        type="text"
        placeholder={usual}
        onInput={(event) => set(event.currentTarget.value)}
      />
    );
  };
  const columns: Column<ImportColumn>[] = [
    {
      title: say.field,
      show: (column) => (
        <>
          {column[language()]} {column.required && <span class="quiet">{say.required}</span>}
        </>
      ),
    },
    { title: say.column, show: heading },
    {
      title: say.firstRow,
      show: ({ name }) => (
        <UserText text={scalarCell(source.rows[0]?.cells[positions[name] ?? -1]).text} most={40} />
      ),
      isMinor: true,
    },
    { title: say.fallback, show: fallback },
  ];
  const all = columnsOf(kind);
  const rows = all.filter(
    ({ name, required, type }) =>
      showsAll || required || type === "organisation" || name in positions || name in defaults,
  );
  const more = rows.length < all.length && <Button onClick={() => setShowsAll(true)}>{say.allFields}</Button>;
  return (
    <Table
      caption={say.columns}
      rows={rows}
      rowKey={({ name }) => name}
      pageSize={all.length}
      columns={columns}
      actions={more}
    />
  );
}
