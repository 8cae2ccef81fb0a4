import type { ComponentProps } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import { Banner } from "../../components/Banner.tsx";
import { lazy } from "../../components/lazy.tsx";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { isTable, SuggestedTable } from "../../sample/suggested.ts";
import { words } from "../../sample/words.ts";
import { FileControl } from "./FileControl.tsx";

const SampleEditor = lazy(() => import("../../sample/SampleEditor.tsx"));

/** The table from which each sample was made. */
const sources = new WeakMap<File, File>();

/** A table becomes a sample, and is never itself the value. Any other file is an ordinary document. */
export function SampleControl({ value, audience, onChange, ...control }: ComponentProps<typeof FileControl>) {
  // Undefined until the user chooses or removes a file.
  const [chosen, setChosen] = useState(value instanceof File ? (sources.get(value) ?? null) : undefined);
  const data = useContext(SuggestedTable);
  const suggested = chosen === undefined && data && isTable(data) ? data : undefined;
  const source = chosen ?? suggested;
  // A withdrawn suggestion takes its sample with it.
  useEffect(() => {
    if (!source && value instanceof File && sources.has(value)) onChange("");
  }, [source]);
  // Without a portal nobody could open a sample, so the digest is that of the file itself.
  if (useHasPortal() === false) return <FileControl {...control} {...{ value, audience, onChange }} />;
  const choose = (file: File | "") => {
    const table = file && isTable(file) ? file : null;
    setChosen(table);
    onChange(table ? "" : file);
  };
  const publish = (sample: File | "") => {
    if (sample && source) sources.set(sample, source);
    onChange(sample);
  };
  return (
    <div class="stack">
      <FileControl
        {...control}
        value={source ?? value}
        audience={audience}
        hasChoice={!source}
        onChange={choose}
      />
      {source && <SampleEditor source={source} isSuggested={source === suggested} onChange={publish} />}
      {!source && value instanceof File && <Banner tone="warning">{words().wholeFile}</Banner>}
    </div>
  );
}
