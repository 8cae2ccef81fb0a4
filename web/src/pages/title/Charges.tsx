import { isFreeze, type StoryEvent, type TitleStory } from "circula/internal";
import type { ComponentChildren } from "preact";
import { share } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { isRegulator, isSupervisor } from "../../ledger/access.ts";
import { subjectAddress } from "../../ledger/subject_address.ts";
import { rightKinds } from "../../ledger/titles.ts";
import { choiceWord, words as ledgerWords } from "../../ledger/words.ts";
import { ActiveOrderButtons } from "../../oversight/buttons.tsx";
import { words as orderWords } from "../../oversight/order_words.ts";
import { day, lastValid } from "../../time.ts";
import { Party } from "../../titles/Party.tsx";
import { words } from "../../titles/words.ts";

interface Charge {
  readonly kind: keyof ReturnType<typeof words>["chargeKinds"];
  readonly label?: string | false;
  /** Absent if the reader cannot open it. */
  readonly id?: string | false;
  readonly lines: readonly ComponentChildren[];
}

interface Props {
  readonly story: TitleStory;
  /** Undefined on a past date, for which no action is offered. */
  readonly reader: Who | undefined;
}

/** The entries that restrict a title or bind its next holder. */
export function Charges({ story, reader }: Props) {
  const say = words();
  const rows = [
    ...story.events.filter(({ isOpen }) => isOpen).map((event) => chargeOf(event, story, reader)),
    ...notesOf(story),
  ];
  const columns: Column<Charge>[] = [
    {
      title: say.type,
      show: ({ kind, id, label }) => {
        const text = label || say.chargeKinds[kind];
        return id ? <a href={subjectAddress(`${kind}/${id}`)}>{text}</a> : text;
      },
    },
    { title: say.particulars, show: ({ lines }) => lines.filter(Boolean).map((line) => <div>{line}</div>) },
  ];
  return <Table rows={rows} caption={say.charges} columns={columns} empty={say.noCharges} />;
}

function notesOf({ registerEntry: { restrictions, beside_because, remarks = [] } }: TitleStory): Charge[] {
  const notes = (kind: Charge["kind"], ...texts: (string | undefined)[]) =>
    texts.flatMap((text) => (text ? { kind, lines: [<UserText text={text} />] } : []));
  return [
    ...notes("restriction", restrictions),
    ...notes("coexisting", beside_because),
    ...notes("remark", ...remarks),
  ];
}

function freezeCharge(
  { id, kind, facts, timeMs }: StoryEvent,
  story: TitleStory,
  reader: Who | undefined,
): Charge {
  const say = words();
  const isRecall = kind === "recalled";
  const hasOthers = story.events.some((other) => other.isOpen && isFreeze(other) && other.id !== id);
  const lines = [
    (isRecall ? say.recalledBy : say.frozenBy)(<Party id={facts.by} story={story} />, day(timeMs)),
    facts.source && say.inheritedFrom(<Party id={facts.source} story={story} />),
    facts.with_products && (isRecall ? orderWords().withProducts : say.withProducts),
    <UserText text={facts.reason ?? ""} />,
    hasOthers && say.othersRemain,
    isRegulator(reader) && <ActiveOrderButtons {...{ id, isRecall }} canSeize={!facts.data} who={reader} />,
  ];
  return { kind: "reg_order", label: isRecall && orderWords().kinds.recall, id, lines };
}

function chargeOf(event: StoryEvent, story: TitleStory, reader: Who | undefined): Charge {
  const say = words();
  const { id, facts } = event;
  const party = (oid: string | undefined) => <Party id={oid} story={story} />;
  switch (event.kind) {
    case "objected": {
      const filed = say.objectedBy(
        party(facts.by),
        choiceWord(facts.ground ?? ""),
        lastValid(facts.decide_by_s ?? "0"),
      );
      return { kind: "objection", id, lines: [filed, <UserText text={facts.reason ?? ""} />] };
    }
    case "pledged": {
      const right = ledgerWords().rights[rightKinds[facts.rights as keyof typeof rightKinds]];
      const isReadable = reader?.oid === facts.holder || reader?.oid === facts.lender || isSupervisor(reader);
      return {
        kind: "pledge",
        id: isReadable && id,
        lines: [say.pledgedTo(party(facts.holder), share(facts.ppm ?? 0), right, party(facts.lender))],
      };
    }
    case "requested":
      if (facts.undisclosed) return { kind: "title_request", lines: [say.private] };
      return {
        kind: "title_request",
        id,
        lines: [say.awaiting(party(facts.registrar), lastValid(facts.answer_by_s ?? "0"))],
      };
    case "licensed": {
      const { licensee, until_s = "0", royalty_ppm, exclusivity = "none" } = facts;
      const lines = [
        say.licensedTo(party(licensee), lastValid(until_s)),
        royalty_ppm && say.royalty(share(royalty_ppm)),
        exclusivity !== "none" && <Badge>{choiceWord(exclusivity)}</Badge>,
      ];
      return { kind: "grant", id, lines };
    }
    default:
      return freezeCharge(event, story, reader);
  }
}
