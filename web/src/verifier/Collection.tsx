import { type BundleFacts, toHex, type Verification } from "circula";
import { basicTerms, Names, positionOf } from "circula/internal";
import { useState } from "preact/hooks";
import { count } from "../amount.ts";
import { Badge } from "../components/Badge.tsx";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { language } from "../language.ts";
import { Named } from "../ledger/Named.tsx";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import { checkpointHeading } from "../proof/checkpoint_heading.ts";
import type { Given } from "./given.ts";
import { provenIsoMoment, provenMoment } from "./Moment.tsx";
import { Verdict } from "./Verdict.tsx";
import { words } from "./words.ts";

interface Part {
  readonly found: Verification;
  /** Absent when the proof does not hold. */
  readonly facts?: BundleFacts | undefined;
}

/** A file with many proofs, such as a regulator's case: the overall result, and each proof. */
export function Collection({ found, given }: { found: readonly Verification[]; given: Given }) {
  const [opened, setOpened] = useState<number>();
  const parts = found.map(
    (one): Part => ({ found: one, facts: one.kind === "bundle" ? one.facts : undefined }),
  );
  const say = words();
  const failed = parts.filter(({ facts }) => !facts).length;
  // Names and times serve the other proofs, and say nothing by themselves.
  const essential = parts.filter(({ facts }) => !facts || !isBeside(facts));
  const shown = essential.length > 0 ? essential : parts;
  const all = count(shown.length);
  const openedProof = opened === undefined ? undefined : found[opened];
  return (
    <>
      {(failed > 0 || !openedProof) && (
        <Banner tone={failed === 0 ? "valid" : "down"} title={failed === 0 ? say.verified : say.notVerified}>
          {failed === 0 && (
            <p>
              <b>{checkpointHeading(shown.map(({ facts }) => positionOf(facts)))}</b>
            </p>
          )}
          <p class="finding">{failed === 0 ? say.allValid(all) : say.someFail(count(failed), all)}</p>
        </Banner>
      )}
      {openedProof ? (
        <>
          <p>
            <Button onClick={() => setOpened(undefined)}>{say.backToAll}</Button>
          </p>
          <Verdict found={openedProof} given={given} />
        </>
      ) : (
        <Parts of={shown} names={namesIn(parts)} open={(part) => setOpened(found.indexOf(part.found))} />
      )}
    </>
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
      csv: ({ facts }) => (facts ? say.verified : say.notVerified),
    },
  ];
  return <Table caption={say.proofs} columns={columns} rows={parts} file="proofs" />;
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
  const rights: Readonly<Record<string, string>> = basicTerms[language()].rights;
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
