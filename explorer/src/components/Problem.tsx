import { useEffect, useState } from "preact/hooks";
import { signInLink } from "../address.ts";
import { ask } from "../api.ts";
import type { ProblemDetails } from "../api_types.ts";
import { language } from "../language.ts";
import { Banner } from "./Banner.tsx";
import { Button } from "./Button.tsx";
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
  const { sentence, remedy } = useExplanation(problem);
  const say = words();
  if (problem.code === "E_SESSION") return <SignInRequired isPart={!isWholePage} />;
  const retry = again && <Button onClick={again}>{say.tryAgain}</Button>;
  return (
    <div class="problem stack">
      {isWholePage && <PageHeader title={sentence} />}
      <Banner tone="down" title={!isWholePage && sentence} actions={retry}>
        {remedy && <p>{remedy}</p>}
        {problem.code.startsWith("E_") && <p class="quiet">{say.code(problem.code)}</p>}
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

interface Explanation {
  readonly sentence: string;
  readonly remedy?: string | undefined;
}

/** What happens often has words of its own; of the rest the node says what it is. */
function useExplanation({ code, title, detail, remedy }: ProblemDetails): Explanation {
  const say = words();
  const usual: Readonly<Record<string, Explanation>> = {
    NO_ANSWER: { sentence: say.noAnswer, remedy: say.noAnswerRemedy },
    NOT_THE_NODE: { sentence: say.notTheNode(title), remedy: say.notTheNodeRemedy },
    NO_PORTAL: { sentence: say.noPortal, remedy: say.noPortalRemedy },
    PORTAL_SESSION: { sentence: say.portalSession, remedy: say.portalSessionRemedy },
    E_SESSION: { sentence: say.signInRequired },
    E_NOT_PARTY: { sentence: say.notParty, remedy: say.notPartyRemedy },
    E_WITHHELD: { sentence: say.withheld, remedy: say.withheldRemedy },
    E_NOT_FOUND: { sentence: say.notFound, remedy: detail && asSentence(detail) },
  };
  const known = Object.hasOwn(usual, code) ? usual[code] : undefined;
  const translated = useTitle(code, !known && code.startsWith("E_"));
  return (
    known ?? {
      sentence: translated ?? title,
      remedy: [detail && asSentence(detail), remedy].filter(Boolean).join(" "),
    }
  );
}

/** Details are written to follow a colon. */
function asSentence(detail: string): string {
  const stop = language() === "zh" && /\p{Script=Han}/u.test(detail) ? "。" : ".";
  return `${detail.charAt(0).toUpperCase()}${detail.slice(1)}${detail.endsWith(stop) ? "" : stop}`;
}

/** The title of a code in Chinese; the node's answers have the English one. */
function useTitle(code: string, isNeeded: boolean): string | undefined {
  const [title, setTitle] = useState<string>();
  useEffect(() => {
    if (!isNeeded || language() !== "zh") return;
    ask<{ zh: string }>(`/errors/${code}`).then(
      ({ zh }) => setTitle(zh),
      () => undefined,
    );
  }, [code, isNeeded]);
  return title;
}
