import type { Shape } from "circula";
import type { ComponentChildren } from "preact";
import { share } from "../../amount.ts";
import type { Subject, Who } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import type { Column } from "../../components/Table.tsx";
import { LoadedTable } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { isSupervisor } from "../../ledger/access.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import type { PledgedShare } from "../../ledger/pledged.ts";
import { ifReadable, readSubject } from "../../ledger/queries.ts";
import type { Restriction } from "../../ledger/restriction/load.ts";
import { RestrictionCause } from "../../ledger/restriction/Restriction.tsx";
import type { Recalls } from "../../ledger/security/recalls.ts";
import { subjectAddress } from "../../ledger/subject_address.ts";
import { choiceWord } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { day, lastValid } from "../../time.ts";
import { OrderButtons } from "../regulatory-orders/buttons.tsx";
import { words as orderWords } from "../regulatory-orders/words.ts";
import type { TitleEntries } from "./events.ts";
import { PledgeLine } from "./PledgeLine.tsx";
import { words } from "./words.ts";

interface Charge {
  readonly kind: keyof ReturnType<typeof words>["chargeKinds"];
  readonly id?: string;
  readonly text: ComponentChildren;
}

interface Props {
  readonly entries: TitleEntries;
  readonly recalls: Recalls;
  readonly pledges: readonly PledgedShare[];
  readonly inherited: Restriction | undefined;
  /** Undefined on a past date, for which no action is offered. */
  readonly reader: Who | undefined;
}

/** The entries that restrict a title or bind its next holder. */
export function Charges({ entries, recalls, pledges, inherited, reader }: Props) {
  const loaded = useLoaded(
    (signal) => loadCharges(entries, recalls, reader, signal),
    [JSON.stringify(entries), reader?.oid],
  );
  const say = words();
  const fromSource: Charge[] = inherited
    ? [{ kind: "inherited", text: <RestrictionCause of={inherited} /> }]
    : [];
  const pledged = pledges.map((one): Charge => {
    const isReadable = reader?.oid === one.holder || reader?.oid === one.lender || isSupervisor(reader);
    return { kind: "pledge", ...(isReadable && { id: one.pledge }), text: <PledgeLine of={one} /> };
  });
  const value = loaded.value && [...fromSource, ...pledged, ...loaded.value, ...notesOf(entries)];
  const columns: Column<Charge>[] = [
    {
      title: say.type,
      show: ({ kind, id }) =>
        id ? (
          <a href={subjectAddress(`${kind}/${id}`)}>
            {recalls.has(id) ? orderWords().kinds.recall : say.chargeKinds[kind]}
          </a>
        ) : (
          say.chargeKinds[kind]
        ),
    },
    { title: say.particulars, show: ({ text }) => text },
  ];
  return (
    <LoadedTable of={{ ...loaded, value }} caption={say.charges} columns={columns} empty={say.noCharges} />
  );
}

function notesOf({ restrictions, beside_because, remarks }: TitleEntries): Charge[] {
  const notes = (kind: Charge["kind"], ...texts: string[]) =>
    texts.filter(Boolean).map((text) => ({ kind, text: <UserText text={text} /> }));
  return [
    ...notes("restriction", restrictions),
    ...notes("coexisting", beside_because),
    ...notes("remark", ...remarks),
  ];
}

function loadCharges(
  entries: TitleEntries,
  recalls: Recalls,
  reader: Who | undefined,
  signal: AbortSignal,
): Promise<Charge[]> {
  const say = words();
  const each = <Fields,>(
    kind: Charge["kind"],
    ids: readonly string[],
    lines: (subject: Subject<Required<Fields>>) => ComponentChildren[],
  ) =>
    ids.map(async (id): Promise<Charge> => {
      const subject = await ifReadable(readSubject<Required<Fields>>(`${kind}/${id}`, signal));
      return subject
        ? { kind, id, text: lines(subject).map((line) => <div>{line}</div>) }
        : { kind, text: say.private };
    });
  return Promise.all([
    ...each<Shape<"RegOrderState">>("reg_order", entries.reg_orders, ({ id, fields }) => [
      (recalls.has(id) ? say.recalledBy : say.frozenBy)(
        <Organisation oid={fields.regulator} />,
        day(Number(fields.from_s) * 1000),
      ),
      fields.freeze.with_products && (recalls.has(id) ? orderWords().withProducts : say.withProducts),
      <UserText text={fields.freeze.reason ?? ""} />,
      <OrderButtons order={{ id, fields, recall: recalls.get(id) }} who={reader} />,
    ]),
    ...each<Shape<"ObjectionState">>("objection", entries.objections, ({ fields }) => [
      say.objectedBy(
        <Organisation oid={fields.objector} />,
        choiceWord(fields.ground),
        lastValid(fields.decide_by_s),
      ),
      <UserText text={fields.note} />,
    ]),
    ...each<Shape<"TitleRequestState">>("title_request", entries.title_requests, ({ fields }) => [
      say.awaiting(<Organisation oid={fields.registrar} />, lastValid(fields.answer_by_s)),
    ]),
    ...each<Shape<"GrantState">>(
      "grant",
      entries.lent.map(({ grant }) => grant),
      ({ fields: { licensee, royalty_ppm, terms } }) => [
        say.licensedTo(<Organisation oid={licensee} />, lastValid(terms.to_s ?? "0")),
        royalty_ppm > 0 && say.royalty(share(royalty_ppm)),
        terms.exclusivity !== "none" && <Badge>{choiceWord(terms.exclusivity)}</Badge>,
      ],
    ),
  ]);
}
