import { signInLink } from "../address.ts";
import type { ProblemDetails } from "../api_types.ts";
import { language } from "../language.ts";
import { Banner } from "./Banner.tsx";
import { Button } from "./Button.tsx";
import { ErrorCode } from "./ErrorCode.tsx";
import { EnglishDetail } from "./errors/EnglishDetail.tsx";
import { sentenceCase, useExplain, withFullStop } from "./errors/explain.ts";
import { forCustomers } from "./errors/for_customers.ts";
import { Loading } from "./Loading.tsx";
import { PageHeader } from "./PageHeader.tsx";
import { words } from "./words.ts";

interface Props {
  readonly problem: ProblemDetails;
  readonly again?: () => void;
  /** The error replaces the page, including its header. */
  readonly isWholePage?: boolean;
}

/** An error from the node, with its remedy. */
export function Problem({ problem, again, isWholePage }: Props) {
  const text = useProblemText(problem);
  const say = words();
  if (problem.code === "E_SESSION") return <SignInRequired isPart={!isWholePage} />;
  if (!text) return <Loading />;
  const { sentence, remedy, original } = text;
  const retry = again && <Button onClick={again}>{say.tryAgain}</Button>;
  return (
    <div class="problem stack">
      {isWholePage && <PageHeader title={sentence} />}
      <Banner tone="down" title={!isWholePage && sentence} actions={retry}>
        {remedy && <p>{remedy}</p>}
        {problem.code.startsWith("E_") && <ErrorCode code={problem.code} />}
        <EnglishDetail text={original} />
      </Banner>
    </div>
  );
}

export function SignInRequired({ isPart }: { isPart?: boolean }) {
  const say = words();
  return (
    <>
      {!isPart && <PageHeader title={say.signInRequired} />}
      <Banner tone="info" actions={<Button href={signInLink()}>{say.signIn}</Button>}>
        {say.signInWhy}
      </Banner>
    </>
  );
}

interface ProblemText {
  readonly sentence: string;
  /** The cause and the fix. */
  readonly remedy?: string | undefined;
  readonly original?: string | undefined;
}

/** Undefined without a problem, and while its translation loads. */
export function useProblemText(problem: ProblemDetails | undefined): ProblemText | undefined {
  const say = words();
  const fixed = problem && fixedText(problem);
  const explain = useExplain(problem !== undefined && !fixed);
  if (fixed || !problem || !explain) return fixed;
  const isEnglish = language() === "en";
  const {
    title = isEnglish ? problem.title : say.requestFailed,
    cause,
    remedy = problem.remedy,
    original,
  } = explain(problem);
  const detail = sentenceCase(withFullStop(cause));
  if (problem.code === "E_NOT_FOUND" && !original) return { sentence: say.notFound, remedy: detail };
  // A problem without a remedy has the fix in its detail.
  const parts = [detail, (problem.remedy || original) && forCustomers(remedy ?? "")];
  return { sentence: title, remedy: parts.filter(Boolean).join(isEnglish ? " " : ""), original };
}

/** Frequent problems, and those that the page finds itself, need no catalogue. */
function fixedText({ code, status, title, detail }: ProblemDetails): ProblemText | undefined {
  const say = words();
  const usual: Readonly<Record<string, ProblemText>> = {
    NO_ANSWER: { sentence: say.noAnswer, remedy: say.noAnswerRemedy },
    NOT_CURRENT: { sentence: say.notCurrent, remedy: say.notCurrentRemedy },
    INVALID_PROOF: { sentence: say.invalidProof, remedy: say.invalidProofRemedy },
    NOT_THE_NODE: { sentence: say.notTheNode(status, title), remedy: say.notTheNodeRemedy },
    NO_PORTAL: { sentence: say.noPortal, remedy: say.noPortalRemedy },
    PORTAL_SESSION: { sentence: say.portalSession, remedy: say.portalSessionRemedy },
    E_SESSION: { sentence: say.signInRequired },
    E_NOT_PARTY: { sentence: say.notParty, remedy: say.notPartyRemedy },
    E_WITHHELD: { sentence: say.withheld, remedy: say.withheldRemedy },
  };
  if (Object.hasOwn(usual, code)) return usual[code];
  if (code === "E_NOT_FOUND" && !detail) return { sentence: say.notFound };
  return code.startsWith("E_") || status !== 0 ? undefined : { sentence: title, original: detail };
}
