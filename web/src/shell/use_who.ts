import { useLayoutEffect, useState } from "preact/hooks";
import { ask, hasCode } from "../api.ts";
import type { Who } from "../api_types.ts";
import { lockKeys, unlockedKeys } from "../identity/keys.ts";
import { expireSession, useSession } from "../session.ts";

/** Checks the session on each page. A renewed token leaves the page, and any form on it, in place. */
export function useWho(page: string): { who: Who | undefined; isKnown: boolean } {
  const { token, signIns } = useSession();
  const [answer, setAnswer] = useState<{ signIns: number; who?: Who }>();
  useLayoutEffect(() => {
    if (!token) return setAnswer(undefined);
    let isCurrent = true;
    ask<Who>("/v1/whoami").then(
      (who) => {
        if (!isCurrent) return;
        if (unlockedKeys().some(({ oid }) => oid !== who.oid)) lockKeys();
        const next = { signIns, who };
        setAnswer((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
      },
      (fault) => {
        if (hasCode(fault, "E_SESSION")) expireSession(token);
        else if (isCurrent) setAnswer((before) => (before?.signIns === signIns ? before : { signIns }));
      },
    );
    return () => {
      isCurrent = false;
    };
  }, [token, signIns, page]);
  if (!token) return { who: undefined, isKnown: true };
  const isKnown = answer?.signIns === signIns;
  return { who: isKnown ? answer.who : undefined, isKnown };
}
