import { useMemo, useState } from "preact/hooks";
import { count } from "../amount.ts";
import { Badge } from "../components/Badge.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button, FileButton } from "../components/Button.tsx";
import { EmptyState } from "../components/EmptyState.tsx";
import { Facts } from "../components/Facts.tsx";
import { LanguageSwitch } from "../components/LanguageSwitch.tsx";
import { Section } from "../components/Layout.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { UserText } from "../components/UserText.tsx";
import { useDrop } from "../drop.ts";
import { FileResult, hasResult } from "./FileResult.tsx";
import { type Added, faultText, type Given, givenBy, recognise } from "./given.ts";
import { isSettled, type Outcome, outcomeOf } from "./outcome.ts";
import { words } from "./words.ts";

export function Verifier() {
  const [files, setFiles] = useState<readonly Added[]>([]);
  const [, redraw] = useState(0);
  const take = async (chosen: Iterable<File> = []) => {
    const added = await Promise.all([...chosen].map(read));
    setFiles((before) => [...before, ...added]);
  };
  useDrop(take);
  const given = useMemo(() => givenBy(files), [files]);
  const outcomes = useMemo(() => files.map((file) => outcomeOf(file, given)), [files]);

  const say = words();
  // A failure must not be hidden below the long content of a verified file.
  const results = outcomes.filter(hasResult).sort((a, b) => Number(isSettled(a)) - Number(isSettled(b)));
  const unsettled = outcomes.filter((outcome) => !isSettled(outcome));
  const prompt = promptFor(outcomes, given);
  const choose = (
    <FileButton kind={prompt ? "primary" : undefined} multiple onFiles={take}>
      {prompt ? say.chooseFiles : say.add}
    </FileButton>
  );
  const clear = files.length > 0 && <Button onClick={() => setFiles([])}>{say.clear}</Button>;
  const hasDraft = files.some(({ kind }) => kind === "draft");
  return (
    <div class="shell">
      <header class="top-bar">
        <span class="mark">Circula</span>
        <LanguageSwitch redraw={() => redraw((count) => count + 1)} />
      </header>
      <main class="stack">
        <PageHeader title={hasDraft ? say.signDraft : say.title} actions={[!prompt && choose, clear]}>
          {say.offline}
        </PageHeader>
        {given.isConflicting && (
          <Banner tone="down" title={say.conflicting}>
            {say.conflictingHow} {say.trustedSource}
          </Banner>
        )}
        {unsettled.length > 0 && results.some(isSettled) && (
          <Banner tone="down" title={say.someUnverified(count(unsettled.length), count(files.length))}>
            {unsettled.map(({ file }) => (
              <p>
                <UserText text={file.name} />
              </p>
            ))}
          </Banner>
        )}
        {prompt && (
          <Section>
            <EmptyState title={prompt} action={choose}>
              {prompt !== say.waitsForProof && say.trustedSource}
            </EmptyState>
          </Section>
        )}
        {results.map((outcome) => (
          <FileResult key={outcome.file} outcome={outcome} given={given} />
        ))}
        <Files of={outcomes} remove={(file) => setFiles(files.filter((other) => other !== file))} />
      </main>
    </div>
  );
}

async function read(file: File): Promise<Added> {
  const { name } = file;
  try {
    return recognise({ name, bytes: new Uint8Array(await file.arrayBuffer()) });
  } catch (fault) {
    // A folder, for example.
    return { name, bytes: new Uint8Array(), kind: "unreadable", fault: faultText(fault) };
  }
}

/** The file to add next, if any. */
function promptFor(outcomes: readonly Outcome[], { policy, isConflicting }: Given): string | undefined {
  const say = words();
  const needs = outcomes.map((outcome) => outcome.status === "unchecked" && outcome.needs).find(Boolean);
  if (isConflicting) return undefined;
  if (needs) return needs === "genesis" ? say.waitsForGenesis : say.waitsForPolicy;
  if (outcomes.some(hasResult)) return undefined;
  return policy ? say.waitsForProof : say.drop;
}

function Files({ of: outcomes, remove }: { of: readonly Outcome[]; remove: (file: Added) => void }) {
  const say = words();
  if (outcomes.length === 0) return null;
  const badges = {
    verified: ["valid", say.verified],
    failed: ["down", say.notVerified],
    unreadable: ["down", say.notVerified],
    unchecked: ["warning", say.notChecked],
    loaded: ["info", say.loaded],
  } as const;
  const rows = outcomes.map(({ file, status }) => {
    const [tone, text] = badges[status];
    const row = (
      <span class="row">
        <UserText text={file.name} />
        <Badge tone={tone}>{text}</Badge>
        <Button label={`${say.remove}: ${file.name}`} onClick={() => remove(file)}>
          {say.remove}
        </Button>
      </span>
    );
    return [<span>{say.fileKinds[file.kind]}</span>, row] as const;
  });
  return (
    <Section title={say.files}>
      <Facts rows={rows} />
    </Section>
  );
}
