import { type PageProps, to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { sumOf } from "../../ledger/income/lines.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import type { Proven } from "../../proof/checked.ts";
import { Proof } from "../../proof/Proof.tsx";
import type { Agreement } from "../../proof/use_proof.ts";
import { words } from "../../statements/account_words.ts";
import { PeriodPicker } from "../../statements/PeriodPicker.tsx";
import { boundsOf, isPeriod, momentsOf } from "../../statements/periods.ts";
import { day } from "../../time.ts";
import { type AccountId, accountKinds, readStatement, type Statement } from "./load.ts";
import { Movements } from "./Movements.tsx";

const PurchaseStatement = lazy(() => import("./PurchaseStatement.tsx"));

/** "#/account/avail/OID/EXCHANGE/CNY/2023-05": an account statement, by default for this month. */
export default function Account(props: PageProps) {
  const [name, oid, exchange, currency, period] = props.path;
  if (name === "purchases") return <PurchaseStatement {...props} />;
  const kind = accountKinds.find((each) => each === name);
  if (!kind || !oid || !exchange || !currency || (period && !isPeriod(period)))
    return <Problem problem={{ code: "E_NOT_FOUND", title: "", status: 404 }} isWholePage />;
  return <InPeriod id={{ kind, oid, exchange, currency }} period={period} />;
}

function InPeriod({ id, period }: { id: AccountId; period: string | undefined }) {
  const loaded = useLoaded((signal) => readStatement(id, period, signal), []);
  return <Answer of={loaded}>{(statement) => <AccountStatement of={statement} />}</Answer>;
}

function AccountStatement({ of }: { of: Statement }) {
  const say = words();
  const { kind, oid, exchange, currency, period, movements, nowMs } = of;
  const { fromMs, toMs } = momentsOf(period);
  const proof = `/v1/proofs/${of.subject}?${new URLSearchParams(boundsOf(period))}`;
  const address = (other: string) => to("account", kind, oid, exchange, currency, other);
  const amount = (label: string, minor: bigint, note?: string) => (
    <Figure label={label} value={figure(minor, currency)} unit={currency}>
      {note}
    </Figure>
  );
  return (
    <>
      <PageHeader
        title={say.kinds[kind]}
        context={[oid !== exchange && [<Organisation oid={oid} />, " · "], <Organisation oid={exchange} />]}
        actions={<PeriodPicker period={period} nowMs={nowMs} href={address} />}
        proof={
          <Proof
            href={proof}
            agrees={agreesWithStatement(of)}
            shown={[of.openingMinor, of.closingMinor, of.movements]}
            covers={say.covers}
          />
        }
      />
      <Figures>
        {amount(say.openingBalance, of.openingMinor, day(fromMs))}
        {amount(say.increases, sumOf(movements.filter(({ amountMinor }) => amountMinor > 0n)))}
        {amount(say.decreases, sumOf(movements.filter(({ amountMinor }) => amountMinor < 0n)))}
        {amount(say.closingBalance, of.closingMinor, day(Math.min(Number(toMs) - 1, nowMs)))}
      </Figures>
      <Movements of={of} />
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
