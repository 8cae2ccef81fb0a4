import { type BundleFacts, bundlesIn, ledgerTerms, Names, toHex, verify } from "circula";
import { useMemo, useState } from "preact/hooks";
import { count } from "../amount.ts";
import { Badge } from "../components/Badge.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { csvLabels } from "../csv/labels.ts";
import { language } from "../language.ts";
import { Named } from "../ledger/Named.tsx";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import type { Given } from "./given.ts";
import { provenIsoMoment, provenMoment } from "./Moment.tsx";
import { Verdict } from "./Verdict.tsx";
import { words } from "./words.ts";

interface Part {
  readonly file: string;
  /** Absent when the proof does not hold. */
  readonly facts?: BundleFacts | undefined;
}

/** A file with many proofs, such as a regulator's case: the overall result, and each proof. */
export function Collection({ given }: { given: Given }) {
  const [opened, setOpened] = useState<Part>();
  const parts = useMemo(() => partsOf(given), [given]);
  const say = words();
  if (opened) {
    const proof = { name: given.collection ?? "", bytes: new TextEncoder().encode(opened.file) };
    return (
      <>
        <p>
          <Button onClick={() => setOpened(undefined)}>{say.backToAll}</Button>
        </p>
        <Verdict given={{ ...given, proof }} />
      </>
    );
  }
  const failed = parts.filter(({ facts }) => !facts).length;
  // Names and times serve the other proofs, and say nothing by themselves.
  const shown = parts.filter(({ facts }) => !facts || !isBeside(facts));
  const all = count(shown.length);
  return (
    <article class="verdict stack">
      <Banner tone={failed === 0 ? "valid" : "down"} title={failed === 0 ? say.verified : say.notVerified}>
        <p class="finding">{failed === 0 ? say.allValid(all) : say.someFail(count(failed), all)}</p>
      </Banner>
      <Parts of={shown} names={namesIn(parts)} open={setOpened} />
    </article>
  );
}

interface PartsProps {
  readonly of: readonly Part[];
  readonly names: Names;
  readonly open: (part: Part) => void;
}

function Parts({ of: parts, names, open }: PartsProps) {
  const say = words();
  const kindOf = ({ facts }: Part) => (facts ? kindText(facts.subject) : say.notVerified);
  const columns: Column<Part>[] = [
    { title: say.kind, show: kindOf, csv: kindOf },
    {
      title: say.about,
      show: ({ facts }) =>
        facts ? (
          <span>
            <Named id={aboutOf(facts)} names={names} />
            {fieldsOf(facts).buyer && " → "}
            {fieldsOf(facts).buyer && <Named id={fieldsOf(facts).buyer ?? ""} names={names} />}
          </span>
        ) : (
          "—"
        ),
      csv: ({ facts }) => (facts ? (names.nameOf(aboutOf(facts)) ?? facts.subject) : ""),
    },
    {
      title: say.proofOf,
      show: ({ facts }) => (facts ? provenMoment(facts) : "—"),
      csv: ({ facts }) => (facts ? provenIsoMoment(facts) : ""),
    },
    {
      title: say.result,
      show: (part) => (
        <span class="row">
          <Badge tone={part.facts ? "valid" : "down"}>{part.facts ? say.verified : say.notVerified}</Badge>
          <Button onClick={() => open(part)}>{say.openProof}</Button>
        </span>
      ),
      csv: ({ facts }) => csvLabels()[facts ? "verified" : "notVerified"],
    },
  ];
  return <Table caption={say.proofs} columns={columns} rows={parts} file="proofs" />;
}

function partsOf({ details, policy, earlier }: Given): Part[] {
  return bundlesIn(details).map((file) => {
    const found = verify(file, policy?.text ?? "", { earlier });
    return { file, facts: found.kind === "bundle" ? found.facts : undefined };
  });
}

function namesIn(parts: readonly Part[]): Names {
  const names = new Names();
  for (const { facts } of parts) if (facts) names.add(facts);
  return names;
}

const isBeside = ({ subject, question }: BundleFacts) =>
  subject.startsWith("org/") || (question.ask === "period" && question.toMs === question.fromMs + 1n);

function kindText(subject: string): string {
  const [kind, , part] = subject.split("/");
  const rights: Readonly<Record<string, string>> = ledgerTerms[language()].rights;
  return (kind === "right" && rights[part ?? ""]) || wordFor(ledgerWords().kinds, kind);
}

/** The title or product that it is about, in hex; itself, where it is about nothing else. */
function aboutOf(facts: BundleFacts): string {
  const { product, subject, freeze } = fieldsOf(facts);
  const about = product ?? subject ?? freeze?.subject;
  return about && about.length > 0 ? toHex(about) : (facts.subject.split("/")[1] ?? facts.subject);
}

interface Fields {
  readonly product?: Uint8Array;
  readonly subject?: Uint8Array;
  readonly freeze?: { readonly subject?: Uint8Array };
  /** Of a contract. */
  readonly buyer?: string;
}

const fieldsOf = ({ value }: BundleFacts) => (value?.content.fields ?? {}) as Fields;
