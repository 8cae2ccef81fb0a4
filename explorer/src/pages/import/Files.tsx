import { shownText } from "circula";
import { useState } from "preact/hooks";
import { count } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Banner } from "../../components/Banner.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { Loading } from "../../components/Loading.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Submitter } from "../../draft/Submitter.tsx";
import { useLoaded } from "../../loaded.ts";
import { Cosign } from "./Cosign.tsx";
import type { Kind } from "./definition.ts";
import { openFiles } from "./open_files.ts";
import { Sheet } from "./Sheet.tsx";
import { words } from "./words.ts";

export default function Files({ files, kind, who }: { files: readonly File[]; kind: Kind; who: Who }) {
  const say = words();
  const [sheet, setSheet] = useState("0");
  const opened = useLoaded(() => openFiles(kind, files), []).value;
  if (!opened) return <Loading />;
  const { sources = [], drafts, error = "" } = opened;
  if (drafts) return <Submitter>{() => <Cosign drafts={drafts} />}</Submitter>;
  const source = sources[Number(sheet)];
  if (!source)
    return (
      <Banner tone="down" title={say.cannotImport}>
        <UserText text={error} most={400} />
      </Banner>
    );
  return (
    <>
      <p>
        <UserText text={files[0]?.name ?? ""} /> · {say.rowCount(count(source.rows.length))}
      </p>
      {sources.length > 1 && (
        <FilterBar>
          <Select
            label={say.sheet}
            value={sheet}
            options={sources.map((one, at) => [String(at), shownText(one.sheet ?? "")])}
            onChange={setSheet}
          />
        </FilterBar>
      )}
      <Sheet key={sheet} kind={kind} who={who} source={source} />
    </>
  );
}
