import { objectText } from "circula";
import type { ComponentChildren } from "preact";
import { type PageProps, to } from "../../address.ts";
import { count, money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { Named, soldId } from "../../ledger/Named.tsx";
import { useLoaded } from "../../loaded.ts";
import { trustThisNode } from "../../proof/check.ts";
import { ProofNote } from "../../proof/Proof.tsx";
import type { ProvenSale, SharedPart } from "../../proof/sale.ts";
import { stateOf } from "../../proof/use_proof.ts";
import { day } from "../../time.ts";
import { type LoadedSale, loadSale } from "./load.ts";
import { PartTable } from "./PartTable.tsx";
import { words } from "./words.ts";

/** What a buyer paid, and each step by which it was shared, down to what reached one organisation. */
export default function Sale({ path: [id], query, who }: PageProps) {
  const sale = useLoaded((signal) => loadSale(id ?? "", signal), [id]);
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

function Shown({ of: loaded, oid, isOwn, again }: ShownProps) {
  const { file, checked, sale, refunds, returned, names, timeMs } = loaded;
  const say = words();
  const trust = () => void trustThisNode().then(again);
  const note = <ProofNote proof={stateOf(file, checked, sale !== undefined)} trust={trust} />;
  if (!sale) {
    return (
      <>
        <Sentence title={say.title}>{say.noProof}</Sentence>
        {note}
      </>
    );
  }
  const { settled, parts } = sale;
  const { currency } = settled;
  const name = (id: string) => <Named id={id} names={names} />;
  const opened = (page: string, id: string, text = id) =>
    names.nameOf(id) === undefined ? name(id) : <a href={to(page, text)}>{name(id)}</a>;
  const whole = money(settled.gross_minor, currency);
  const own = parts.flatMap(({ lines }) => lines.filter(({ payee }) => payee === oid));
  // Who is paid for what the product was made from is no party to the deal.
  const mayReadDeal = own.length === 0 || [settled.seller, settled.buyer, settled.exchange].includes(oid);
  const deal = objectText("contract", settled.contract);
  const ownMinor = own.reduce((sum, { amount_minor }) => sum + amount_minor, 0n);
  const returnedMinor = parts
    .flatMap(({ path, lines }) =>
      lines.map(({ payee }, at) => (payee === oid ? (returned.get(path)?.[at] ?? 0n) : 0n)),
    )
    .reduce((sum, amount) => sum + amount, 0n);
  const keptMinor = ownMinor - returnedMinor;
  const [near, others] = byWay(parts, oid);
  const tables = (shown: readonly SharedPart[]) =>
    shown.map((part) => (
      <PartTable key={part.path} part={part} oid={oid} currency={currency} names={names} />
    ));
  const sentence = isOwn
    ? say.yours(money(keptMinor, currency), whole)
    : say.theirs(name(oid), money(keptMinor, currency), whole);
  return (
    <>
      <Sentence title={say.title} at={timeMs}>
        {own.length > 0 ? sentence : say.whole(whole)}
      </Sentence>
      <Facts
        rows={[
          [
            say.product,
            parts[0]?.path === "0" && opened("title", parts[0].product, soldId(parts[0].product, names)),
          ],
          [say.buyer, opened("organisation", settled.buyer)],
          [say.seller, opened("organisation", settled.seller)],
          [say.deal, mayReadDeal && <a href={to("deal", deal)}>{deal.slice(0, 9)}</a>],
          [say.day, day(settled.time_s * 1000n)],
          [say.paid, settled.exchange ? say.atExchange(name(settled.exchange)) : say.reported],
          [
            say.refunded,
            refunds.length > 0 && (
              <>
                {refunds.map(({ ms, amountMinor }) => (
                  <div>{say.refund(money(amountMinor, currency), day(ms))}</div>
                ))}
                {own.length > 0 && (
                  <div class="quiet">
                    {say.refundShare(money(returnedMinor, currency), money(ownMinor, currency))}
                  </div>
                )}
              </>
            ),
          ],
        ]}
      />
      {tables(near)}
      {others.length > 0 && (
        <details>
          <summary>{say.others(count(others.length))}</summary>
          {tables(others)}
        </details>
      )}
      <p>{computedAgain(sale)}</p>
      {note}
    </>
  );
}

/** First the parts through which money came to the organisation; all of them if none did. */
function byWay(parts: readonly SharedPart[], oid: string): [SharedPart[], SharedPart[]] {
  const own = parts.filter(({ lines }) => lines.some(({ payee }) => payee === oid));
  const leads = ({ path }: SharedPart) => own.some((part) => `${part.path}.`.startsWith(`${path}.`));
  if (own.length === 0) return [[...parts], []];
  return [parts.filter(leads), parts.filter((part) => !leads(part))];
}

function computedAgain({ again, parts, settled }: ProvenSale): ComponentChildren {
  const say = words();
  if (again === "same") return say.same;
  if (again === "confidential") return say.confidential;
  if (again === "partly") return say.partly(count(parts.length), count(settled.nodes));
  if (again === "missing") return say.missing;
  return <strong>{say.differs(again.place, again.detail)}</strong>;
}
