import type { ProblemDetails } from "../api_types.ts";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { FileCheck } from "../components/FileCheck.tsx";
import { Section } from "../components/Layout.tsx";
import { Problem } from "../components/Problem.tsx";
import { words as commonWords } from "../components/words.ts";
import { capitalised } from "../language.ts";
import { useLoaded } from "../loaded.ts";
import { DocumentEntry } from "./DocumentEntry.tsx";
import { documentsOf } from "./list.ts";
import { fieldName, words } from "./words.ts";

export interface DocumentsProps {
  /** Subject keys, such as "contract/ct-…". */
  readonly of: readonly string[];
  /** Changes when the subjects do. */
  readonly version?: string | undefined;
  /** By digest, where the field's name is not enough. */
  readonly labels?: ReadonlyMap<string, string>;
  /** Set inside a section. */
  readonly isPart?: boolean;
  /** Set if the page has its own "Check a file". */
  readonly hasCheck?: boolean;
}

export function PortalProblem({ problem, again }: { problem: ProblemDetails; again: () => void }) {
  if (problem.code !== "NO_PORTAL" && problem.code !== "PORTAL_DOWN")
    return <Problem problem={problem} again={again} />;
  return (
    <p class="quiet">
      {words().listDown}{" "}
      <Button kind="link" onClick={again}>
        {commonWords().tryAgain}
      </Button>
    </p>
  );
}

export default function DocumentList({ of, version, labels, isPart, hasCheck }: DocumentsProps) {
  const say = words();
  const {
    value = [],
    problem,
    again,
  } = useLoaded(
    async (signal) => (await Promise.all(of.map((subject) => documentsOf(subject, signal)))).flat(),
    [of.join(), version],
  );
  if (value.length === 0 && !problem) return null;
  const absent = value.map(({ document }) => document).filter(({ status }) => status !== "stored");
  const content = (
    <>
      {problem && <PortalProblem problem={problem} again={again} />}
      <Facts
        rows={value.map((listed) => [
          labels?.get(listed.document.digest) ?? capitalised(fieldName(listed.document.field)),
          <DocumentEntry key={listed.document.digest} listed={listed} onUploaded={again} />,
        ])}
      />
      {absent.length > 0 && !hasCheck && (
        <FileCheck
          label={say.checkFile}
          hint={say.checkHint}
          matches={new Map(absent.map(({ digest, field }) => [digest, say.matches(fieldName(field))]))}
          mismatch={say.differs}
        />
      )}
    </>
  );
  return isPart ? content : <Section title={say.documents}>{content}</Section>;
}
