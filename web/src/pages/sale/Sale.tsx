import { objectText, type Shape } from "circula";
import { type PageProps, to } from "../../address.ts";
import { count, figure, money, sum } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { EnglishDetail } from "../../components/errors/EnglishDetail.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { Columns, Disclosure, Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Timeline } from "../../components/Timeline.tsx";
import { Named, soldId } from "../../ledger/Named.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { subjectFields } from "../../ledger/queries.ts";
import { Status } from "../../ledger/Status.tsx";
import { useLoaded } from "../../loaded.ts";
import { trustThisNode } from "../../proof/check.ts";
import { ProofNote } from "../../proof/Proof.tsx";
import type { ProvenSale, SharedPart } from "../../proof/sale.ts";
import { stateOf } from "../../proof/use_proof.ts";
import { words as incomeWords } from "../../statements/words.ts";
import { Calls } from "./Calls.tsx";
import { type LoadedSale, loadSale } from "./load.ts";
import { PartTable } from "./PartTable.tsx";
import { words } from "./words.ts";

/** A settled sale and its distribution, with one payee's share highlighted. */
export default function Sale({ path: [id], query, who }: PageProps) {
  const sale = useLoaded((signal) => loadSale(id ?? "", signal), [id]);
  // A buyer's account links here too, but only the payees may see the distribution.
  const isDenied = sale.problem?.code === "E_NOT_PARTY";
  useLoaded(
    async (signal) => {
      const event = isDenied ? await subjectFields<Shape<"EventState">>(`event/${id}`, signal) : undefined;
      if (event?.contract && event.buyer === who?.oid) location.replace(to("deal", event.contract));
    },
    [id, isDenied],
  );
  if (!id) return <Problem problem={{ code: "E_NOT_FOUND", title: "", status: 404 }} isWholePage />;
  const oid = query.get("org") ?? who?.oid ?? "";
  return (
    <Answer of={sale}>
      {(value) => <Shown of={value} oid={oid} isOwn={oid === who?.oid} again={sale.again} />}
    </Answer>
  );
}

interface ShownProps {
  readonly of: LoadedSale;
  readonly oid: string;
  readonly isOwn: boolean;
  readonly again: () => void;
}

function Shown({ of, oid, isOwn, again }: ShownProps) {
  const say = words();
  const { file, checked, sale, refunds, names } = of;
  const trust = () => void trustThisNode().then(again);
  const proof = (
    <ProofNote proof={stateOf(file, checked, sale !== undefined)} trust={trust} covers={say.covers} />
  );
  if (!sale) {
    return (
      <>
        <PageHeader title={say.title} proof={proof} />
        <EmptyState title={incomeWords().hidden}>{incomeWords().invalidProof}</EmptyState>
      </>
    );
  }
  const { currency, gross_minor, seller, buyer, exchange, contract } = sale.settled;
  const amount = (minor: bigint) => figure(minor, currency);
  const product = sale.parts.find(({ path }) => path === "0")?.product ?? "";
  const refunded = sum(refunds.map(({ amountMinor }) => BigInt(amountMinor)));
  const share = shareOf(oid, sale, of.returned);
  // A royalty's payee is not a party to the contract.
  const mayReadContract = !share || [seller, buyer, exchange].includes(oid);
  const [own, others] = byWay(sale.parts, oid);
  const table = (part: SharedPart) => <PartTable part={part} oid={oid} currency={currency} names={names} />;
  return (
    <>
      <PageHeader
        context={names.nameOf(product) && say.title}
        title={names.nameOf(product) ? <Named id={product} names={names} /> : say.title}
        status={[
          <Status of="settled" />,
          refunded > 0n && (
            <Badge tone="warning">{refunded < gross_minor ? say.partlyRefunded : say.refunded}</Badge>
          ),
        ]}
        actions={
          mayReadContract && (
            <Button href={to("deal", objectText("contract", contract))}>{say.viewContract}</Button>
          )
        }
        proof={proof}
      />
      <Figures>
        <Figure label={say.price} value={amount(gross_minor)} unit={currency} />
        <Figure label={say.refunded} value={amount(refunded)} unit={currency} />
        {share && (
          <Figure
            label={isOwn ? say.yourShare : say.payeeShare}
            value={amount(share.gross - share.refunds)}
            unit={currency}
          >
            {!isOwn && (
              <div>
                <Organisation oid={oid} />
              </div>
            )}
            {share.refunds > 0n && say.net(amount(share.gross), amount(share.refunds))}
          </Figure>
        )}
      </Figures>
      <Columns side={<Summary settled={sale.settled} refunds={refunds} product={soldId(product, names)} />}>
        <Recalculation {...sale} />
        {own.map(table)}
        {others.length > 0 && (
          <Disclosure title={say.others(count(others.length))}>{others.map(table)}</Disclosure>
        )}
        {exchange && <Calls of={sale.settled} />}
      </Columns>
    </>
  );
}

type SummaryProps = Pick<ProvenSale, "settled"> & Pick<LoadedSale, "refunds"> & { product: string };

function Summary({ settled, refunds, product }: SummaryProps) {
  const say = words();
  const later = refunds.map(({ ms, amountMinor }) => ({
    title: say.refund(money(amountMinor, settled.currency)),
    at: ms,
  }));
  return (
    <>
      <Section title={say.summary}>
        <Facts
          rows={[
            [say.product, product && <TitleName id={product} />],
            [say.buyer, <Organisation oid={settled.buyer} />],
            [say.seller, <Organisation oid={settled.seller} />],
            [say.paidAt, settled.exchange ? <Organisation oid={settled.exchange} /> : say.reported],
          ]}
        />
      </Section>
      <Section title={say.timeline}>
        <Timeline
          events={[...later.reverse(), { title: say.accepted, at: settled.time_s * 1000n, tone: "valid" }]}
        />
      </Section>
    </>
  );
}

function shareOf(oid: string, { parts }: ProvenSale, returned: LoadedSale["returned"]) {
  const own = parts
    .flatMap(({ path, lines }) =>
      lines.map((line, index) => ({ ...line, refund: returned.get(path)?.[index] ?? 0n })),
    )
    .filter(({ payee }) => payee === oid);
  if (own.length === 0) return undefined;
  return { gross: sum(own.map((line) => line.amount_minor)), refunds: sum(own.map((line) => line.refund)) };
}

/** First the parts through which money came to the organisation; all of them if none did. */
function byWay(parts: readonly SharedPart[], oid: string): [SharedPart[], SharedPart[]] {
  const own = parts.filter(({ lines }) => lines.some(({ payee }) => payee === oid));
  const leads = ({ path }: SharedPart) => own.some((part) => `${part.path}.`.startsWith(`${path}.`));
  if (own.length === 0) return [[...parts], []];
  return [parts.filter(leads), parts.filter((part) => !leads(part))];
}

function Recalculation({ again, parts, settled }: ProvenSale) {
  const say = words();
  if (typeof again === "object")
    return (
      <Banner tone="down">
        <p>{say.differs}</p>
        <EnglishDetail text={`${again.place}: ${again.detail}`} />
      </Banner>
    );
  if (again === "partly")
    return <Banner tone="info">{say.partly(count(parts.length), count(settled.nodes))}</Banner>;
  return <Banner tone={again === "missing" ? "warning" : "valid"}>{say[again]}</Banner>;
}
