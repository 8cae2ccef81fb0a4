import { useState } from "preact/hooks";
import { Banner } from "../components/Banner.tsx";
import { Button, FileButton } from "../components/Button.tsx";
import { EmptyState } from "../components/EmptyState.tsx";
import { EnglishDetail } from "../components/errors/EnglishDetail.tsx";
import { Facts } from "../components/Facts.tsx";
import { LanguageSwitch } from "../components/LanguageSwitch.tsx";
import { Section } from "../components/Layout.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { UserText } from "../components/UserText.tsx";
import { useDrop } from "../drop.ts";
import { Collection } from "./Collection.tsx";
import { DraftContent } from "./DraftContent.tsx";
import { type Given, needsGenesis, nothing, withFile } from "./given.ts";
import { Verdict } from "./Verdict.tsx";
import { words } from "./words.ts";
import { wrongFileKind } from "./wrong_file.ts";

export function Verifier() {
  const [given, setGiven] = useState<Given>(nothing);
  const [, redraw] = useState(0);
  const take = async (files: Iterable<File> = []) => {
    let next: Given = { ...given, faults: [] };
    for (const file of [...files]) {
      next = withFile(next, { name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) });
    }
    setGiven(next);
  };
  useDrop(take);

  const say = words();

  const result = resultOf(given);
  const choose = (
    <FileButton kind={result ? undefined : "primary"} multiple onFiles={take}>
      {result ? say.add : say.chooseFiles}
    </FileButton>
  );
  const clear = given !== nothing && <Button onClick={() => setGiven(nothing)}>{say.clear}</Button>;
  return (
    <div class="shell">
      <header class="top-bar">
        <span class="mark">Circula</span>
        <LanguageSwitch redraw={() => redraw((count) => count + 1)} />
      </header>
      <main class="stack">
        <PageHeader title={given.draft ? say.signDraft : say.title} actions={[result && choose, clear]}>
          {say.offline}
        </PageHeader>
        {given.faults.map(({ name, text }) => (
          <Banner key={name} tone="down" title={say.unreadable(<UserText text={name} />)}>
            <p>{say.unreadableWhy}</p>
            <EnglishDetail text={text} />
          </Banner>
        ))}
        {result ?? (
          <Section>
            <EmptyState title={promptFor(given)} action={choose}>
              {(!given.policy || needsGenesis(given)) && say.trustedSource}
            </EmptyState>
          </Section>
        )}
        <Files given={given} />
      </main>
    </div>
  );
}

function resultOf(given: Given) {
  const { draft, proof, policy, founding, collection } = given;
  if (draft) return <DraftContent key={draft} draft={draft.draft} given={given} />;
  const wrong = proof && wrongFileKind(proof);
  if (wrong)
    return (
      <Banner tone="warning" title={words().cannotVerify}>
        {words().wrongFiles[wrong]}
      </Banner>
    );
  if (proof) return (needsGenesis(given) ? founding : policy) && <Verdict given={given} />;
  return collection && policy ? <Collection key={given.details} given={given} /> : undefined;
}

function promptFor(given: Given): string {
  const say = words();
  if (needsGenesis(given)) return say.waitsForGenesis;
  if (given.policy) return say.waitsForProof;
  return given.proof || given.collection ? say.waitsForPolicy : say.drop;
}

function Files({ given }: { given: Given }) {
  const say = words();
  const files = [
    [say.draft, given.draft?.name],
    [say.proof, given.proof?.name ?? given.collection],
    [say.trustPolicy, given.policy?.name],
    [say.names, given.details && !given.collection && say.loaded],
    [say.genesis, given.founding && say.loaded],
  ] as const;
  if (!files.some(([, name]) => name)) return null;
  return (
    <Section title={say.files}>
      <Facts rows={files.map(([kind, name]) => [kind, name && <UserText text={name} />])} />
    </Section>
  );
}
