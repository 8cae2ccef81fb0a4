import { type PageProps, to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { UserText } from "../../components/UserText.tsx";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { Cases } from "./Cases.tsx";
import { Deals } from "./Deals.tsx";
import { Disputes } from "./Disputes.tsx";
import { Events } from "./Events.tsx";
import { fileDigest, titlesFor } from "./find.ts";
import { HandIn } from "./HandIn.tsx";
import { Headline } from "./Headline.tsx";
import { type CaseRecord, readCase } from "./load.ts";
import { MadeOfIt, Titles } from "./Titles.tsx";
import { words } from "./words.ts";

/** Everything that the ledger has about some data, in one place and in one file. */
export default function Case({ path: [what], who }: PageProps) {
  return what ? <Found what={what} who={who} /> : <Cases who={who} />;
}

function Found({ what, who }: { what: string; who: Who | undefined }) {
  const found = useLoaded((signal) => titlesFor(what, signal), [what]);
  return (
    <Answer of={found}>
      {(ids) =>
        ids.length === 1 || (fileDigest.test(what) && ids.length > 0) ? (
          <Whole ids={ids} who={who} />
        ) : (
          <Choice what={what} ids={ids} />
        )
      }
    </Answer>
  );
}

function Choice({ what, ids }: { what: string; ids: readonly string[] }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{ids.length > 0 ? say.which : say.unknown}</Sentence>
      <p>
        <UserText text={what} />
      </p>
      {ids.length === 0 && <p>{say.unknownHow}</p>}
      <ul>
        {ids.map((id) => (
          <li key={id}>
            <TitleName id={id} /> <a href={to("case", id)}>{say.open}</a>
          </li>
        ))}
      </ul>
    </>
  );
}

function Whole({ ids, who }: { ids: readonly string[]; who: Who | undefined }) {
  const record = useLoaded((signal) => readCase(ids, signal), [ids.join()]);
  return (
    <Answer of={record}>
      {(value) => <Papers record={value} file={ids[0] ?? ""} reads={who?.reads ?? "own"} />}
    </Answer>
  );
}

function Papers({ record, file, reads }: { record: CaseRecord; file: string; reads: string }) {
  const say = words();
  const name = record.nameOf(file);
  return (
    <article>
      <p class="page-name">
        {say.title} <UserText text={name} />
      </p>
      <Sentence title={`${say.title}: ${name}`} at={String(record.nowMs)}>
        <Headline of={record} />
      </Sentence>
      <p class="quiet">{say.unread(reads)}</p>
      <HandIn of={record} file={file} />
      <Titles of={record} file={file} />
      <Disputes of={record} file={file} />
      <MadeOfIt of={record} file={file} />
      <Deals of={record} file={file} />
      <Events of={record} file={file} />
    </article>
  );
}
