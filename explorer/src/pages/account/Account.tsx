import { type PageProps, to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import type { Proven } from "../../proof/checked.ts";
import { Proof } from "../../proof/Proof.tsx";
import type { Agreement } from "../../proof/use_proof.ts";
import { boundsOf, isPeriod, periodAfter, periodText } from "../income/periods.ts";
import { type AccountId, accountKinds, readStatement, type Statement } from "./load.ts";
import { Movements } from "./Movements.tsx";
import { words } from "./words.ts";

/** `#/account/avail/OID/EXCHANGE/CNY/2023-05`: the movements behind a balance. */
export default function Account({ path: [shown, oid, exchange, currency, period] }: PageProps) {
  const kind = accountKinds.find((each) => each === shown);
  if (!kind || !oid || !exchange || !currency || !isPeriod(period))
    return <Problem problem={{ code: "E_NOT_FOUND", title: "", status: 404 }} isWholePage />;
  return <InPeriod id={{ kind, oid, exchange, currency }} period={period} />;
}

interface Props {
  readonly id: AccountId;
  readonly period: string;
}

function InPeriod({ id, period }: Props) {
  const statement = useLoaded((signal) => readStatement(id, period, signal), []);
  return <Answer of={statement}>{(found) => <Shown id={id} period={period} found={found} />}</Answer>;
}

function Shown({ id, period, found }: Props & { found: Statement }) {
  const say = words();
  const { subject, closingMinor, isOver, nowMs } = found;
  const name = say.names[id.kind](<Organisation oid={id.oid} />, <Organisation oid={id.exchange} />);
  const amount = money(closingMinor, id.currency);
  const address = (other: string) => to("account", id.kind, id.oid, id.exchange, id.currency, other);
  const others = [periodAfter(period, -1), ...(isOver ? [periodAfter(period)] : [])];
  return (
    <>
      <Sentence title={say.title} at={nowMs}>
        {isOver ? say.stood(name, amount, periodText(period)) : say.stands(name, amount)}
      </Sentence>
      <Proof
        href={`/v1/proofs/${subject}?${new URLSearchParams(boundsOf(period))}`}
        agrees={agreesWithStatement(found)}
      />
      <nav class="periods" aria-label={say.periods}>
        {others.map((other) => (
          <a key={other} href={address(other)}>
            {periodText(other)}
          </a>
        ))}
      </nav>
      <Movements found={found} id={id} period={period} />
    </>
  );
}

function agreesWithStatement({ movements, openingMinor, closingMinor }: Statement) {
  return ({ account }: Proven): Agreement => {
    if (!account) return "other";
    const lines = account.moves.flatMap(({ reference, linesMinor }) =>
      linesMinor.map((amountMinor) => ({ reference, amountMinor })),
    );
    if (lines.length > movements.length) return "newer";
    const areSame = movements.every(
      ({ reference, amountMinor }, at) =>
        lines[at]?.reference === reference && lines[at]?.amountMinor === amountMinor,
    );
    return areSame && account.openingMinor === openingMinor && account.closingMinor === closingMinor
      ? "same"
      : "other";
  };
}
