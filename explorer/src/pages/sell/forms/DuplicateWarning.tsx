import { Banner } from "../../../components/Banner.tsx";
import { cachedDigest } from "../../../forms/read_values.ts";
import { loadApplications } from "../../../ledger/holdings.ts";
import { TitleName } from "../../../ledger/NameLinks.tsx";
import { stateOf } from "../../../ledger/titles.ts";
import { listed } from "../../../listed.ts";
import { useLoaded } from "../../../loaded.ts";
import type { Seller } from "../progress.ts";
import { words } from "./words.ts";

const liveStates = ["applied", "notice", "certified"];

async function duplicatesOf(file: File, { oid, nowMs }: Seller, signal: AbortSignal) {
  const [digest, titles] = await Promise.all([
    // The form itself reports an unreadable file.
    cachedDigest(file).catch(() => ""),
    loadApplications(oid, "asset", signal),
  ]);
  return titles.filter(
    (title) =>
      title.fields.description?.content?.digest === digest && liveStates.includes(stateOf(title, nowMs)),
  );
}

/** Since rules 2, the ledger accepts a second application for the same file. */
export function DuplicateWarning({ file, seller }: { file: File; seller: Seller }) {
  const say = words();
  const { value: titles = [] } = useLoaded((signal) => duplicatesOf(file, seller, signal), [file]);
  if (titles.length === 0) return null;
  return (
    <Banner tone="warning" title={say.duplicate}>
      <p>{say.duplicateHint(listed(titles.map(({ id }) => <TitleName id={id} page="sell" />)))}</p>
    </Banner>
  );
}
