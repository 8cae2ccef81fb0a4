import type { PageProps } from "../../address.ts";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { words } from "./words.ts";

/** For whoever was sent a draft: what it says, who has signed, and from the last signature on the way to the ledger. */
export default function DraftPage({ who }: PageProps) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.question}</Sentence>
      {who ? (
        <DraftToSign by={who.oid} />
      ) : (
        <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} />
      )}
    </>
  );
}
