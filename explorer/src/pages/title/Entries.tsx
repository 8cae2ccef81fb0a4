import type { ComponentChildren } from "preact";
import { share } from "../../amount.ts";
import { ApiProblem, ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { choiceWord } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { day, lastValid } from "../../time.ts";
import type { TitleEntries } from "./events.ts";
import { words } from "./words.ts";

interface Entry {
  readonly kind: string;
  readonly says: ComponentChildren;
  readonly id?: string;
}

/** What stops a title, waits, or binds whoever gets it: what a land registry calls charges. */
export function Entries({ entries, hideIfEmpty }: { entries: TitleEntries; hideIfEmpty: boolean }) {
  const loaded = useLoaded((signal) => readEntries(entries, signal), [JSON.stringify(entries)]);
  return (
    <Answer of={loaded} isPart>
      {(found) => {
        const all = [...found, ...textsOf(entries)];
        return hideIfEmpty && all.length === 0 ? null : <EntryTable entries={all} />;
      }}
    </Answer>
  );
}

function EntryTable({ entries }: { entries: readonly Entry[] }) {
  const say = words();
  const columns: Column<Entry>[] = [
    { title: say.entry, show: ({ kind }) => kind },
    {
      title: say.says,
      show: ({ says, id }) => (
        <div>
          {says} {id && <Id value={id} />}
        </div>
      ),
    },
  ];
  if (entries.length > 0) return <Table caption={say.entries} columns={columns} rows={entries} />;
  return (
    <section>
      <h2>{say.entries}</h2>
      <p>{say.noEntries}</p>
    </section>
  );
}

function textsOf({ restrictions, beside_because, remarks }: TitleEntries): Entry[] {
  const say = words();
  const texts = [
    [say.restriction, restrictions],
    [say.beside, beside_because],
    ...remarks.map((remark) => [say.remark, remark]),
  ] as const;
  return texts.flatMap(([kind = "", text]) => (text ? { kind, says: <UserText text={text} /> } : []));
}

interface Order {
  readonly regulator: string;
  readonly from_s: string;
  readonly freeze: { readonly reason: string };
}

interface Objection {
  readonly objector: string;
  readonly ground: string;
  readonly note: string;
  readonly decide_by_s: string;
}

interface Request {
  readonly registrar: string;
  readonly answer_by_s: string;
}

interface Licence {
  readonly licensee: string;
  readonly royalty_ppm: number;
  readonly terms: { readonly to_s: string; readonly exclusivity: string };
}

async function readEntries(entries: TitleEntries, signal: AbortSignal): Promise<Entry[]> {
  const say = words();
  const each = <Fields,>(
    kind: string,
    subject: string,
    ids: readonly string[],
    says: (fields: Fields) => ComponentChildren,
  ): Promise<Entry>[] =>
    ids.map(async (id) => {
      const path = `/v1/subjects/${subject}/${id}`;
      const fields = await ask<Subject<Fields>>(path, { signal }).then(
        ({ fields }) => fields,
        undefinedIfHidden,
      );
      return { kind, id, says: fields ? says(fields) : say.requestHidden };
    });
  return Promise.all([
    ...each<Order>(say.order, "reg_order", entries.reg_orders, ({ regulator, from_s, freeze }) =>
      say.orderSays(<Organisation oid={regulator} />, dayOf(from_s), <UserText text={freeze.reason} />),
    ),
    ...each<Objection>(say.objection, "objection", entries.objections, (objection) => [
      say.objectionSays(
        <Organisation oid={objection.objector} />,
        choiceWord(objection.ground),
        lastValid(objection.decide_by_s),
      ),
      " ",
      objection.note && <UserText text={objection.note} />,
    ]),
    ...each<Request>(say.request, "title_request", entries.title_requests, ({ registrar, answer_by_s }) =>
      say.requestSays(<Organisation oid={registrar} />, lastValid(answer_by_s)),
    ),
    ...each<Licence>(
      say.licence,
      "grant",
      entries.lent.map(({ grant }) => grant),
      ({ licensee, royalty_ppm, terms }) => [
        say.licenceSays(
          <Organisation oid={licensee} />,
          lastValid(terms.to_s),
          royalty_ppm > 0 ? share(royalty_ppm) : "",
        ),
        " ",
        terms.exclusivity !== "none" && say.exclusive,
      ],
    ),
  ]);
}

function undefinedIfHidden(fault: unknown): undefined {
  const hidden = ["E_SESSION", "E_NOT_PARTY"];
  if (!(fault instanceof ApiProblem) || !hidden.includes(fault.problem.code)) throw fault;
}

const dayOf = (seconds: string) => day(BigInt(seconds) * 1000n);
