import { useEffect, useState } from "preact/hooks";
import { type PageProps, to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Found, SearchAnswer } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Id } from "../../components/Id.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

const fileDigest = /^[0-9a-f]{64}$/;
/** Of a contract or an order. Nothing public names them, so the node does not find them. */
const dealId = /^(ct|or)-[0-9a-z]{6,26}$/;

/** What somebody typed, or the digest of a file: everything that it may mean. */
export default function Find({ path: [what = ""] }: PageProps) {
  const first = useLoaded(
    (signal) => ask<SearchAnswer>(`/v1/search?${new URLSearchParams({ q: what })}`, { signal }),
    [what],
  );
  const deal = dealId.test(what) && to("deal", what);
  useEffect(() => {
    if (deal) location.replace(deal);
  }, [deal]);
  if (deal) return null;
  return <Answer of={first}>{(answer) => <Matches what={what} first={answer} />}</Answer>;
}

function Matches({ what, first }: { what: string; first: SearchAnswer }) {
  const [{ found, next }, setAnswer] = useState(first);
  const say = words();
  const isFile = fileDigest.test(what);

  // Who types a whole number wants what it names, not a list of one.
  const [only] = found.length === 1 && !isFile ? found : [];
  const goal = only && addressOf(only);
  const isNamed = only && [only.id, only.certificate, only.voucher].includes(what);
  useEffect(() => {
    if (goal && isNamed) location.replace(goal);
  }, [goal, isNamed]);

  const showMore = async () => {
    if (!next) return;
    const more = await ask<SearchAnswer>(next);
    setAnswer({ ...more, found: [...found, ...more.found] });
  };

  if (found.length === 0) return <Nothing what={what} isFile={isFile} />;
  return (
    <>
      <Sentence title={say.title}>
        {isFile ? (
          say.foundFile(found.length)
        ) : (
          <>
            {say.found(found.length, next !== undefined)} <UserText text={what} />
          </>
        )}
      </Sentence>
      {isFile && <Digest of={what} />}
      <Table caption={say.caption} columns={columns()} rows={found} file="search" />
      {next && (
        <button type="button" onClick={showMore}>
          {say.more}
        </button>
      )}
    </>
  );
}

function Nothing({ what, isFile }: { what: string; isFile: boolean }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>
        {isFile ? (
          say.nothingFile
        ) : (
          <>
            {say.nothing} <UserText text={what} />
          </>
        )}
      </Sentence>
      {isFile && <Digest of={what} />}
      <p>{isFile ? say.nothingFileHelp : say.nothingHelp}</p>
    </>
  );
}

function Digest({ of }: { of: string }) {
  return (
    <p>
      {words().digest} <Id value={of} />
    </p>
  );
}

/** Where the pages show it, if one does. */
function addressOf({ kind, id }: Found): string | undefined {
  const page = {
    asset: "title",
    product: "title",
    listing: "listing",
    org: "organisation",
    certificate: "certificate",
    trade_certificate: "certificate",
  }[kind];
  return page && to(page, id);
}

function columns(): Column<Found>[] {
  const say = words();
  const terms = ledgerWords();
  return [
    {
      title: say.name,
      show: (found) => <Name of={found} />,
      csv: ({ title, name, id }) => title ?? name ?? id,
    },
    { title: say.kind, show: ({ kind }) => wordFor(terms.kinds, kind), csv: ({ kind }) => kind },
    {
      title: say.holder,
      show: ({ title, name, oid }) =>
        title && name && oid ? (
          <a href={to("organisation", oid)}>
            <UserText text={name} most={80} />
          </a>
        ) : (
          "—"
        ),
      csv: ({ title, name }) => (title && name) || "",
    },
    {
      title: say.state,
      show: ({ status }) => wordFor(terms.states, status),
      csv: ({ status }) => status ?? "",
    },
    {
      title: say.number,
      show: ({ certificate, voucher, id }) => <Id value={certificate || voucher || id} />,
      csv: ({ certificate, voucher, id }) => certificate || voucher || id,
    },
  ];
}

function Name({ of: found }: { of: Found }) {
  const text = found.title ?? found.name;
  const shown = text ? <UserText text={text} /> : found.id;
  const goal = addressOf(found);
  return goal ? <a href={goal}>{shown}</a> : shown;
}
