// Lets the user assign a sheet's headings to columns, and then starts the import.

import { excerpts, isJsonObject, orRefusal, shownText } from "circula/internal";
import { Refusal, type TableOptions } from "circula/tables";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { to, useAddress } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button, FileButton } from "../../components/Button.tsx";
import { Field, FieldError, TextInput } from "../../components/Field.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { Section } from "../../components/Layout.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Submitter } from "../../draft/Submitter.tsx";
import { fileDigest } from "../../file_digest.ts";
import { Picker } from "../../forms/controls/Picker.tsx";
import { organisations } from "../../forms/sources.ts";
import { type Language, language } from "../../language.ts";
import { rulesInForce } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { words as bankWords } from "../../month_end/bank_words.ts";
import {
  type BankLayout,
  closestLayout,
  type LayoutQuestion,
  savedLayouts,
  saveLayouts,
  withLayout,
} from "./bank_layouts.ts";
import { CannotImport } from "./CannotImport.tsx";
import { columnNamed, columnsOf, type ImportColumn, importWord, type Kind } from "./definition.ts";
import { bookingRoles } from "./deposit_selection.ts";
import { LayoutQuestions } from "./LayoutQuestions.tsx";
import { type Mapping, suggestedMapping, undecided } from "./mapping.ts";
import { OwnersField } from "./OwnersField.tsx";
import { type Owners, withOwners } from "./owners.ts";
import { Run } from "./Run.tsx";
import { digestColumns, type InputSheet, mapRows, resolveFiles, scalarCell, sheetOf } from "./rows.ts";
import type { Source } from "./source.ts";
import { words } from "./words.ts";

interface Props {
  readonly kind: Kind;
  readonly who: Who;
  readonly source: Source;
  readonly options: TableOptions;
  readonly optionsForm: (isNeeded: boolean) => ComponentChildren;
}

/** The mappings used since the page was loaded, so that a corrected file keeps its own. */
const usedMappings = new Map<string, Mapping>();

async function digestsOf(files: readonly File[], signal: AbortSignal) {
  const digests = new Map<string, string>();
  for (const file of files) {
    // The cells that name an unreadable file are reported as problems.
    const digest = signal.aborted ? "" : await fileDigest(file, { signal }).catch(() => "");
    if (digest) digests.set(file.name, digest);
  }
  return { files, digests };
}

export function Sheet(props: Props) {
  const { kind, who, source, options, optionsForm } = props;
  const say = words();
  const layout = JSON.stringify([who.oid, kind, source.headings, [...(source.sheet?.hiddenColumns ?? [])]]);
  const { query } = useAddress();
  const [mapping, setMapping] = useState<Mapping>(() => {
    const { positions, defaults } =
      usedMappings.get(layout) ?? suggestedMapping(kind, sheetOf(source, options), query.has("from"));
    const exchange = query.get("exchange");
    return { positions, defaults: { ...defaults, ...(exchange && kind === "deposits" && { exchange }) } };
  });
  // The default must not follow the page's language, because titles identify assets and products.
  const [preferred, setPreferred] = useState<Language>("zh");
  const [files, setFiles] = useState<readonly File[]>([]);
  const [owners, setOwners] = useState<Owners>();
  const { owner_name: ownerNames } = mapping.positions;
  const hasOwnerNames = ownerNames !== undefined;
  const [input, setInput] = useState<InputSheet>();
  const [refused, setRefused] = useState<{ refusal: Refusal; options: TableOptions; mapping: Mapping }>();
  const refusal = refused?.options === options && refused.mapping === mapping ? refused.refusal : undefined;
  const [saved, setSaved] = useState<readonly BankLayout[]>(() => savedLayouts(who.oid));
  const [asked, setAsked] = useState<{
    layout: BankLayout;
    question: LayoutQuestion;
    layouts: readonly BankLayout[];
  }>();
  const save = (layouts: readonly BankLayout[]) => {
    saveLayouts(who.oid, layouts);
    setSaved(layouts);
  };
  const hashed = useLoaded((signal) => digestsOf(files, signal), [files]).value;
  const digests = hashed?.files === files ? hashed.digests : undefined;

  const headingOf = (name: string) =>
    source.headings[mapping.positions[name] ?? -1] ?? columnNamed(kind, name)?.[language()] ?? name;
  const start = (layouts: readonly BankLayout[]) => {
    const sheet = orRefusal(() => mapRows(kind, source, mapping, options, { layouts, canAsk: true }));
    usedMappings.set(layout, mapping);
    setAsked(undefined);
    if (sheet instanceof Refusal) return setRefused({ refusal: sheet, options, mapping });
    if (sheet.review?.question)
      return setAsked({ ...sheet.review, question: sheet.review.question, layouts });
    if (sheet.review && layouts !== saved) save(withLayout(layouts, sheet.review.layout));
    resolveFiles(kind, sheet.rows, digests ?? new Map());
    setInput(owners && hasOwnerNames ? withOwners(sheet, owners, who) : sheet);
  };
  if (asked)
    return (
      <LayoutQuestions
        key={asked.question.heading}
        layout={asked.layout}
        question={asked.question}
        onAnswer={(answered) => start(withLayout(asked.layouts, answered))}
        onBack={() => setAsked(undefined)}
      />
    );
  if (input)
    return (
      <Submitter>
        {() => (
          <Run
            kind={kind}
            who={who}
            input={[...input.rows, ...(input.reversals ?? [])]}
            reading={input.reading}
            language={preferred}
            headingOf={headingOf}
            onBack={() => setInput(undefined)}
          />
        )}
      </Submitter>
    );

  const headings = source.headings.map((text, at) => text || `#${at + 1}`);
  const known = kind === "deposits" ? closestLayout(saved, headings) : undefined;
  const used = Object.values(mapping.positions).filter((position) => position !== undefined);
  const outer = (heading = "") => heading.split(".")[0] ?? "";
  const ignored = [...new Set(source.headings.map(outer))].filter(
    (heading) =>
      /^[^@]/.test(heading) &&
      !known?.answers.get(heading)?.size &&
      !used.some((at) => outer(source.headings[at]) === heading),
  );
  const isNested = source.rows.some(({ cells }) => used.flatMap((at) => cells[at]).some(isJsonObject));
  const takesFiles = digestColumns(kind).some(
    ({ name }) => mapping.positions[name] !== undefined || mapping.defaults[name],
  );
  return (
    <>
      {kind === "assets" && !takesFiles && !who.kinds.includes("registrar") && <NoDigests />}
      {known && (
        <Banner
          tone="info"
          title={say.knownLayout}
          actions={
            <Button onClick={() => save(saved.filter((one) => one !== known))}>{say.forgetAnswers}</Button>
          }
        />
      )}
      {ignored.length > 0 && (
        <Banner tone="info" title={say.ignored}>
          <UserText text={excerpts(ignored)} most={600} />
        </Banner>
      )}
      <ColumnTable {...props} mapping={mapping} onChange={setMapping} />
      {refusal && <CannotImport cause={refusal} />}
      <Section>
        {optionsForm(refusal?.setting !== undefined || Object.keys(options).length > 0)}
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
        {hasOwnerNames && <OwnersField owners={owners} onChange={setOwners} />}
        <p class="quiet">{say.privacy}</p>
        <div class="actions">
          <Button
            kind="primary"
            disabled={!digests || used.length === 0 || used.includes(undecided)}
            onClick={() => start(saved)}
          >
            {say.check}
          </Button>
        </div>
      </Section>
    </>
  );
}

function NoDigests() {
  const hasCatalogue = (useLoaded(rulesInForce, []).value ?? 0) >= 3;
  const offer = <Button href={to("import", "catalogue", { from: "assets" })}>{words().asEntries}</Button>;
  return (
    <Banner tone="warning" title={importWord("advice", "no_digests")} actions={hasCatalogue && offer}>
      <p>{importWord("advice", "digest")}</p>
      {hasCatalogue && <p>{importWord("advice", "catalogue")}</p>}
    </Banner>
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
          <option value="">{say.none}</option>
          {source.headings.map((text, at) => (
            <option value={at}>{`${at + 1}. ${shownText(text.slice(0, 30))}`}</option>
          ))}
        </select>
        {positions[name] === undecided && <FieldError>{say.ambiguous}</FieldError>}
      </>
    );
  };
  const fallback = ({ name, [language()]: label, default: usual, type }: ImportColumn) => {
    if (type === "role") return null;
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
      <TextInput {...control} placeholder={usual} onText={set} />
    );
  };
  const isByName = ({ name }: ImportColumn) => name === "member" && "member_name" in positions;
  const columns: Column<ImportColumn>[] = [
    {
      title: say.field,
      show: (column) => (
        <>
          {column[language()]}{" "}
          {column.required && !isByName(column) && <span class="quiet">{say.required}</span>}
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
  const roles = (kind === "deposits" ? bookingRoles : []).map((name) => {
    const label = bankWords().roles[name];
    return { name, type: "role", en: label, zh: label, headings: [], example: "" };
  });
  const all: readonly ImportColumn[] = [...columnsOf(kind), ...roles];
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
