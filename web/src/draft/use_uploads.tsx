import type { Draft } from "circula";
import { useEffect, useRef, useState } from "preact/hooks";
import { ApiProblem } from "../api.ts";
import type { ProblemDetails } from "../api_types.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Problem } from "../components/Problem.tsx";
import { UserText } from "../components/UserText.tsx";
import { type ChosenDocument, upload } from "../documents/transfer.ts";
import { hasPortal } from "../documents/with_portal.tsx";
import { words } from "../documents/words.ts";
import { listed } from "../listed.ts";
import { documentsIn } from "./documents.ts";

type Pending = ChosenDocument & Pick<ReturnType<typeof documentsIn>, "portals">;

interface Release {
  /** The other signers. No record grants them access if the draft travels as a file. */
  readonly signers: readonly string[];
  /** The draft is only downloaded. */
  readonly isUnsigned?: boolean;
  readonly proceed: () => void;
}

interface Failure {
  readonly pending: Pending;
  readonly problem: ProblemDetails;
}

/**
 * Uploads a form's documents before its draft leaves the page. A change of `version`, or leaving the review, cancels the
 * release, so that a late upload never signs a draft that is no longer displayed.
 */
export function useUploads(chosen: readonly ChosenDocument[], version: readonly unknown[]) {
  const [state, setState] = useState<{ release: Release; failures: readonly Failure[] }>();
  const round = useRef(0);
  useEffect(() => {
    setState(undefined);
    return () => {
      round.current += 1;
    };
  }, version);

  const run = async (all: readonly Pending[], release: Release) => {
    const started = ++round.current;
    setState({ release, failures: [] });
    const failures: Failure[] = [];
    for (const pending of (await hasPortal()) ? all : []) {
      if (started !== round.current) return;
      try {
        await upload((await pending.portals())[0], pending, release.signers);
      } catch (fault) {
        if (!(fault instanceof ApiProblem)) throw fault;
        failures.push({ pending, problem: fault.problem });
      }
    }
    if (started !== round.current) return;
    if (failures.length > 0) setState({ release, failures });
    else finish(release);
  };
  const finish = ({ proceed }: Release) => {
    setState(undefined);
    proceed();
  };

  /** Only a file whose digest is in a document field of the signed bytes can leave the computer. */
  const before = (draft: Draft, release: Release) => {
    const all = draft.records
      .map(documentsIn)
      .flatMap(({ digests, portals }) =>
        chosen.flatMap((one) =>
          digests.some(({ digest }) => digest === one.digest) ? { ...one, portals } : [],
        ),
      );
    if (all.length > 0) void run(all, release);
    else release.proceed();
  };
  if (!state) return { before };

  const say = words();
  const { release, failures } = state;
  if (failures.length === 0) return { before, status: <Banner tone="pending" title={say.uploading} /> };
  const failed = failures.map(({ pending }) => pending);
  const causes = new Map(failures.map(({ problem }) => [problem.code, problem]));
  const canRetry = failures.some(
    ({ problem }) => !["TOO_LARGE", "UNREADABLE", "PRIVATE_KEY"].includes(problem.code),
  );
  const status = (
    <>
      <Banner
        tone="warning"
        title={say.notUploaded(listed(failed.map(({ file }) => <UserText text={file.name} />)))}
      >
        {say.withoutWhy} {canRetry && say.uploadLater}
      </Banner>
      {Array.from(causes, ([code, problem]) => (
        <Problem key={code} problem={problem} />
      ))}
    </>
  );
  const choices = (
    <>
      {canRetry && (
        <Button kind="primary" onClick={() => run(failed, release)}>
          {say.retry}
        </Button>
      )}
      <Button onClick={() => finish(release)}>
        {release.isUnsigned ? say.downloadWithout : say.without}
      </Button>
    </>
  );
  return { before, status, choices };
}
