import { useEffect, useState } from "preact/hooks";
import { ApiProblem, ask } from "../api.ts";
import type { Who } from "../api_types.ts";
import { forgetSession, sessionToken } from "../session.ts";

/** Asked again on each page, because a session may have ended, or begun. */
export function useWho(page: string): { who: Who | undefined; isKnown: boolean } {
  const token = sessionToken();
  const [answer, setAnswer] = useState<{ token?: string | undefined; who?: Who }>({});
  useEffect(() => {
    if (!token) return setAnswer({});
    ask<Who>("/v1/whoami").then(
      (who) => setAnswer({ token, who }),
      (fault) => {
        const hasEnded = fault instanceof ApiProblem && fault.problem.code === "E_SESSION";
        if (hasEnded) forgetSession();
        setAnswer(hasEnded ? {} : { token });
      },
    );
  }, [token, page]);
  return { who: answer.who, isKnown: answer.token === token };
}
