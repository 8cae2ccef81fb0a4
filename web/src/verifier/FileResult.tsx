import { Banner } from "../components/Banner.tsx";
import { EnglishDetail } from "../components/errors/EnglishDetail.tsx";
import { UserText } from "../components/UserText.tsx";
import { Collection } from "./Collection.tsx";
import { DraftContent } from "./DraftContent.tsx";
import type { Given } from "./given.ts";
import type { Outcome } from "./outcome.ts";
import { Verdict } from "./Verdict.tsx";
import { words } from "./words.ts";

/** Whether the file needs more than its row in the list of files. */
export function hasResult({ file, status }: Outcome): boolean {
  if (status === "verified") return file.kind !== "details";
  return status === "failed" || status === "unreadable" || file.kind === "wrong" || file.kind === "draft";
}

/** One file's verdict, under its name. */
export function FileResult({ outcome, given }: { outcome: Outcome; given: Given }) {
  return (
    <article class="verdict stack">
      <h2>
        <UserText text={outcome.file.name} />
      </h2>
      <Result outcome={outcome} given={given} />
    </article>
  );
}

function Result({ outcome, given }: { outcome: Outcome; given: Given }) {
  const say = words();
  const { file } = outcome;
  if (outcome.status === "unreadable")
    return (
      <Banner tone="down" title={say.unreadable(<UserText text={file.name} />)}>
        <p>{say.unreadableWhy}</p>
        <EnglishDetail text={outcome.fault} />
      </Banner>
    );
  if (file.kind === "wrong")
    return (
      <Banner tone="warning" title={say.cannotVerify}>
        {say.wrongFiles[file.wrong]}
      </Banner>
    );
  if (file.kind === "draft") return <DraftContent draft={file.draft} given={given} />;
  const found = "found" in outcome ? outcome.found : [];
  if (file.kind !== "proof") return <Collection found={found} given={given} />;
  return found[0] && <Verdict found={found[0]} given={given} />;
}
