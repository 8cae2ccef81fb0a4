import { useEffect, useState } from "preact/hooks";
import { type PageProps, to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { useLoaded } from "../../loaded.ts";
import { forgetSession, keepSession } from "../../session.ts";
import { words } from "./words.ts";

/** Opened by a link that has the token of a session. The address with it stays in no history. */
export default function SignIn({ path: [token] }: PageProps) {
  const [isKept] = useState(() => {
    if (token) keepSession(token);
    history.replaceState(null, "", to("sign-in"));
    return true;
  });
  const who = useLoaded((signal) => ask<Who>("/v1/whoami", { signal }), [isKept]);
  if (who.problem?.code === "E_SESSION") return <Ended />;
  return <Answer of={who}>{() => <Begin />}</Answer>;
}

function Ended() {
  useEffect(forgetSession, []);
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.ended}</Sentence>
      <p>{say.endedHow}</p>
      <p>
        <a href={to("")}>{say.without}</a>
      </p>
    </>
  );
}

/** The first page shows to each what they come for. */
function Begin() {
  useEffect(() => location.replace(to("")), []);
  return null;
}
