import { shownText } from "circula/internal";
import type { TableOptions } from "circula/tables";
import { useMemo, useState } from "preact/hooks";
import { count } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { Section } from "../../components/Layout.tsx";
import { Loading } from "../../components/Loading.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Submitter } from "../../draft/Submitter.tsx";
import { useLoaded } from "../../loaded.ts";
import { ReadingOptions } from "../../month_end/ReadingOptions.tsx";
import { CannotImport } from "./CannotImport.tsx";
import { Cosign } from "./Cosign.tsx";
import { type Kind, UnusableFile } from "./definition.ts";
import { openFiles } from "./open_files.ts";
import { Sheet } from "./Sheet.tsx";
import { readSources } from "./source.ts";
import { words } from "./words.ts";

interface Props {
  readonly files: readonly File[];
  readonly kind: Kind;
  readonly who: Who;
}

export default function Files(props: Props) {
  const opened = useLoaded(() => openFiles(props.files), []).value;
  if (!opened) return <Loading />;
  const { table, drafts, error = "" } = opened;
  if (drafts) return <Submitter>{() => <Cosign drafts={drafts} />}</Submitter>;
  return table ? <TableFile {...props} bytes={table} /> : <CannotImport cause={error} />;
}

function TableFile({ files, kind, who, bytes }: Props & { bytes: Uint8Array }) {
  const say = words();
  const [sheet, setSheet] = useState("0");
  const [options, setOptions] = useState<TableOptions>({});
  const sources = useMemo(() => {
    try {
      return readSources(kind, bytes, options);
    } catch (fault) {
      if (fault instanceof UnusableFile) return fault.message;
      throw fault;
    }
  }, [options]);
  const optionsForm = (isNeeded: boolean) => (
    <ReadingOptions
      isNeeded={isNeeded}
      currency="CNY"
      profile={options}
      onProfile={setOptions}
      skipRows={options.skipRows ?? []}
      onSkipRows={(skipRows) => setOptions({ ...options, skipRows })}
    />
  );
  if (typeof sources === "string")
    return (
      <>
        <CannotImport cause={sources} />
        {Object.keys(options).length > 0 && <Section>{optionsForm(true)}</Section>}
      </>
    );
  const source = sources[Number(sheet)] ?? sources[0];
  const { refusal } = source;
  return (
    <>
      <p>
        <UserText text={files[0]?.name ?? ""} />
        {!refusal && ` · ${say.rowCount(count(source.rows.length))}`}
      </p>
      {sources.length > 1 && (
        <FilterBar>
          <Select
            label={say.sheet}
            value={sheet}
            options={sources.map((one, at) => [String(at), shownText(one.name ?? "")])}
            onChange={setSheet}
          />
        </FilterBar>
      )}
      {refusal ? (
        <>
          <CannotImport cause={refusal} />
          {refusal.setting && <Section>{optionsForm(true)}</Section>}
        </>
      ) : (
        <Sheet
          key={[sheet, ...source.headings].join()}
          kind={kind}
          who={who}
          source={source}
          options={options}
          optionsForm={optionsForm}
        />
      )}
    </>
  );
}
