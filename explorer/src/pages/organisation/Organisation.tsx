import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useLoaded } from "../../loaded.ts";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { SubjectProof } from "../../proof/Proof.tsx";
import { agreesWith } from "../../proof/same.ts";
import { Headline } from "./Headline.tsx";
import { Holdings } from "./Holdings.tsx";
import { readOrganisation } from "./load.ts";
import { Offers } from "./Offers.tsx";
import { Particulars } from "./Particulars.tsx";
import { Signed } from "./Signed.tsx";
import { words } from "./words.ts";

/** Who an organisation is, and what it holds, sells and has signed. */
export default function Organisation({ path: [oid = ""], who }: PageProps) {
  const organisation = useLoaded((signal) => readOrganisation(oid, signal), [oid]);
  if (organisation.problem?.code === "E_NOT_FOUND") return <Unknown oid={oid} />;
  return (
    <Answer of={organisation}>
      {(record) => (
        <article>
          <Sentence title={record.subject.fields.profile?.name ?? oid} at={String(record.nowMs)}>
            <Headline record={record} />
          </Sentence>
          <SubjectProof of={record.subject} />
          <Particulars record={record} />
          <Holdings record={record} />
          <AllProofs
            of={record.rights.map((right) => ({
              href: `/v1/proofs/${right.subject}`,
              agrees: agreesWith(right),
            }))}
          />
          <Offers record={record} />
          <Signed record={record} isSignedIn={who !== undefined} />
        </article>
      )}
    </Answer>
  );
}

function Unknown({ oid }: { oid: string }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.unknown}</Sentence>
      <p>
        <UserText text={oid} />
      </p>
      <p>{say.unknownHow}</p>
      <p>
        <a href={to("find", oid)}>{say.search}</a>
      </p>
    </>
  );
}
