import {
  type AccountStatement,
  type BundleFacts,
  CertificateState,
  cutoffOf,
  type HistoryEvent,
  type Holder,
  type IncomeStatement,
  OrgExchangeSuspension,
  provenHolders,
  SeizureState,
  statementOf,
  type TitleChange,
  toHex,
} from "circula";
import { basicTerms, contentAs, hasEndedBy } from "circula/internal";
import { count, figure, money, share } from "../amount.ts";
import { Figure, Figures } from "../components/Figure.tsx";
import { Id } from "../components/Id.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { language } from "../language.ts";
import { Fields } from "../ledger/Fields.tsx";
import { IncomeTable } from "../ledger/income/IncomeTable.tsx";
import { linesOf, totalsOf } from "../ledger/income/lines.ts";
import { words as incomeWords } from "../ledger/income/words.ts";
import { effectLabels } from "../ledger/labels/effects.ts";
import { Named } from "../ledger/Named.tsx";
import { SeizureStatus } from "../ledger/SeizureStatus.tsx";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import { listed } from "../listed.ts";
import { day, lastValid, moment, period, shortDay } from "../time.ts";
import type { Beside } from "./beside.ts";
import { Finding } from "./Finding.tsx";
import { Moment, provenMoment } from "./Moment.tsx";
import { PledgesContent } from "./PledgesContent.tsx";
import { words } from "./words.ts";

interface Props {
  readonly facts: BundleFacts;
  readonly beside: Beside;
}

export function BundleContent({ facts, beside }: Props) {
  const statement = facts.value && statementOf(facts);
  if (statement?.of === "income") return <Income statement={statement} facts={facts} beside={beside} />;
  if (statement?.of === "account") return <Account statement={statement} facts={facts} beside={beside} />;
  const [kind] = facts.subject.split("/");
  if (kind === "right" && facts.value) return <Right facts={facts} beside={beside} />;
  if (kind === "pledged") return <PledgesContent facts={facts} beside={beside} />;
  const certificate = facts.value && contentAs(CertificateState, facts.value.content);
  // The state is that of the proof's block, so it does not answer a question about an earlier date.
  const isCurrent = facts.question.ask === "value" || facts.question.ask === "history";
  if (certificate && isCurrent) return <Certificate state={certificate} facts={facts} beside={beside} />;
  return <Subject facts={facts} beside={beside} />;
}

function Income({ statement, facts, beside }: Props & { statement: IncomeStatement }) {
  const say = words();
  const { owner, currency, openingMinor, closingMinor } = statement;
  const lines = linesOf(statement, beside.timeOf);
  const when = statement.period
    ? say.inPeriod(period(statement.period.fromMs, statement.period.toMs))
    : say.altogether;
  const places = incomeWords().places;
  return (
    <>
      <Finding
        title={say.titles.income}
        claim={say.earned(
          <Named id={owner} names={beside.names} />,
          money(closingMinor - openingMinor, currency),
          when,
        )}
      >
        <Moment facts={facts} />
        {!cutoffOf(facts).unreached && <p>{say.complete(count(lines.length))}</p>}
        {!statement.coversAllEntries && <p>{say.onlyPeriod(money(statement.latestMinor, currency))}</p>}
      </Finding>
      <Figures>
        {totalsOf(lines).map(({ place, amountMinor }) => (
          <Figure
            key={place}
            label={wordFor(places, place)}
            value={figure(amountMinor, currency)}
            unit={currency}
          />
        ))}
      </Figures>
      <IncomeTable
        lines={lines}
        currency={currency}
        names={beside.names}
        balances={{ ...statement, nowMs: facts.block.time_ms }}
        file={`income-${owner}`}
      />
    </>
  );
}

function Account({ statement, facts, beside }: Props & { statement: AccountStatement }) {
  const say = words();
  const { owner, currency, closingMinor, account } = statement;
  const sentence = account === "claw" ? say.owed : say.had;
  return (
    <>
      <Finding
        title={say.titles.account}
        claim={sentence(<Named id={owner} names={beside.names} />, money(closingMinor, currency))}
      >
        <Moment facts={facts} />
        {!statement.coversAllEntries && (
          <p>{say.onlyPeriodBalance(money(statement.latestMinor, currency))}</p>
        )}
      </Finding>
      <Events events={facts.events} beside={beside} currency={currency} />
    </>
  );
}

function Right({ facts, beside }: Props) {
  const say = words();
  const [, id = "", letter = "H"] = facts.subject.split("/");
  const { holders, changes } = provenHolders(facts);
  const right = wordFor(basicTerms[language()].rights, letter);
  const name = <Named id={id} names={beside.names} />;
  const at = provenMoment(facts);
  const certificate = beside.names.certificateOf(id);
  const hasEnded = certificate !== undefined && hasEndedBy(certificate, certificate.atMs, cutoffOf(facts));
  if (!holders) {
    return (
      <>
        <Finding title={say.titles.right} claim={say.holdersUnproven(at, right, name)}>
          <Moment facts={facts} />
          <p>{say.askForExtract}</p>
        </Finding>
        {facts.events.length > 0 && <Events events={facts.events} beside={beside} />}
      </>
    );
  }
  return (
    <>
      <Finding
        title={say.titles.right}
        claim={
          holders.length === 0
            ? say.noHolders(at, right, name)
            : say.holds(at, right, name, <Holders holders={holders} beside={beside} />, hasEnded)
        }
      >
        <Moment facts={facts} />
        <p>
          {certificate
            ? [
                say.statusAt(moment(certificate.atMs)),
                certificateStatus(certificate.number, certificate, certificate.atMs, beside),
              ]
            : say.certificateUnproven}
        </p>
      </Finding>
      {changes.length > 0 && (
        <Table
          caption={say.chainOfTitle}
          columns={changeColumns(beside)}
          rows={changes}
          file={`right-${id}`}
        />
      )}
    </>
  );
}

function Holders({ holders, beside }: { holders: readonly Holder[]; beside: Beside }) {
  return (
    <>{listed(holders.map(({ oid, ppm }) => [<Named id={oid} names={beside.names} />, ` ${share(ppm)}`]))}</>
  );
}

function changeColumns(beside: Beside): Column<TitleChange>[] {
  const say = words();
  const text = (holders: readonly Holder[]) =>
    holders.map(({ oid, ppm }) => `${beside.names.nameOf(oid) ?? oid} ${share(ppm)}`).join(", ");
  return [
    { title: say.date, show: ({ entry, timeMs }) => dateOf(entry, timeMs, beside) },
    { title: say.change, show: ({ step }) => say[step], csv: ({ step }) => step },
    {
      title: say.holdersAfter,
      show: ({ after }) => <Holders holders={after} beside={beside} />,
      csv: ({ after }) => text(after),
    },
    {
      title: say.entry,
      figures: true,
      show: ({ entry }) => String(entry),
      csv: ({ entry }) => String(entry),
    },
  ];
}

function dateOf(entry: bigint, timeMs: bigint | undefined, beside: Beside): string {
  const ms = beside.timeOf(entry) ?? timeMs;
  return ms === undefined ? "—" : shortDay(ms);
}

function certificateStatus(number: string, state: CertificateState, atMs: bigint, beside: Beside) {
  const say = words();
  const of = <Named id={toHex(state.asset)} names={beside.names} />;
  if (state.revoked) return say.revoked(number, of, day(state.revoked_at_s * 1000n));
  return (state.valid_to_s * 1000n <= atMs ? say.ended : say.inForce)(
    number,
    of,
    lastValid(state.valid_to_s),
  );
}

function Certificate({ state, facts, beside }: Props & { state: CertificateState }) {
  const [, number = ""] = facts.subject.split("/");
  return (
    <Finding
      title={words().titles.certificate}
      claim={certificateStatus(number, state, facts.block.time_ms, beside)}
    >
      <Moment facts={facts} />
      <Fields type={CertificateState} fields={state} names={beside.names} />
    </Finding>
  );
}

/** Any other subject, with its fields or events. */
function Subject({ facts, beside }: Props) {
  const say = words();
  const [kind = "", id = ""] = facts.subject.split("/");
  const what = wordFor(ledgerWords().kinds, kind);
  const { value, events, question } = facts;
  return (
    <>
      <Finding
        title={say.titles.subject}
        claim={value ? say.state(<Named id={id} names={beside.names} />) : say.absent(what)}
      >
        <Moment facts={facts} />
        <p>
          {what} <Id value={facts.subject} />
        </p>
        {value && question.ask === "value" && <Content of={value.content} beside={beside} />}
      </Finding>
      {events.length > 0 && <Events events={events} beside={beside} />}
    </>
  );
}

interface EventsProps {
  readonly events: readonly HistoryEvent[];
  readonly beside: Beside;
  readonly currency?: string | undefined;
}

function Content({ of, beside, currency }: Omit<EventsProps, "events"> & { of: HistoryEvent["content"] }) {
  if (!of.type || !of.fields) return "—";
  const seizure = contentAs(SeizureState, of);
  return (
    <>
      {seizure && (
        <p>
          <SeizureStatus of={seizure} />
        </p>
      )}
      <Fields type={of.type} fields={of.fields} names={beside.names} currency={currency} />
    </>
  );
}

function Events({ events, beside, currency }: EventsProps) {
  const say = words();
  const show = ({ type, content }: HistoryEvent) => (
    <>
      {content.type === OrgExchangeSuspension && <p>{effectLabels()[type]}</p>}
      <Content of={content} beside={beside} currency={currency} />
    </>
  );
  const columns: Column<HistoryEvent>[] = [
    { title: say.date, show: ({ entry, timeMs }) => dateOf(entry, timeMs, beside) },
    { title: say.event, show },
    { title: say.entry, figures: true, show: ({ entry }) => String(entry) },
  ];
  return <Table caption={say.history} columns={columns} rows={events} />;
}
