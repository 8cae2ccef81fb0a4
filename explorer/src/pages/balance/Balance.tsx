import { ArrowDownToLine, ArrowLeftRight, ArrowUpFromLine } from "lucide-preact";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { supportsClearing } from "../../ledger/clearing.ts";
import { useLoaded } from "../../loaded.ts";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { agreesWith } from "../../proof/same.ts";
import { AddFunds } from "./AddFunds.tsx";
import { FundsTable, usualParts } from "./Balances.tsx";
import { loadFunds, totalOf } from "./load.ts";
import { words } from "./words.ts";

export default membersOnly(({ who, query }) => {
  if (!query.has("add")) return <Balance oid={who.oid} />;
  return (
    <>
      <PageHeader title={words().addFunds} context={<a href={to("balance")}>{words().title}</a>} />
      <AddFunds oid={who.oid} query={query} />
    </>
  );
});

function Balance({ oid }: { oid: string }) {
  const say = words();
  const loaded = useLoaded((signal) => loadFunds(oid, signal), []);
  const { accounts = [], funds = [] } = loaded.value ?? {};
  const canMove = useLoaded(supportsClearing, []).value && funds.some((row) => row.avail > 0n);
  const proofs = accounts.map((one) => ({ href: `/v1/proofs/${one.subject}`, agrees: agreesWith(one) }));
  const claim = funds.find((row) => row.due > 0n);
  const actions = [
    claim && (
      <Button
        href={to("new", "dispute waive", {
          "waive.exchange": claim.exchange,
          "waive.currency": claim.currency,
        })}
      >
        {say.waive}
      </Button>
    ),
    <Button icon={ArrowDownToLine} href={to("balance", { add: "1" })}>
      {say.addFunds}
    </Button>,
    canMove && (
      <Button icon={ArrowLeftRight} href={to("new", "clearing move")}>
        {say.moveFunds}
      </Button>
    ),
    funds.some((row) => row.avail > 0n) && (
      <Button kind="primary" icon={ArrowUpFromLine} href={to("payout")}>
        {say.requestPayout}
      </Button>
    ),
  ];
  return (
    <>
      <PageHeader title={say.title} actions={actions} proof={<AllProofs of={proofs} covers={say.covers} />} />
      {(["susp", "claw", "due"] as const).map(
        (part) =>
          funds.some((row) => row[part] > 0n) && (
            <Banner tone={part === "due" ? "info" : "warning"} title={say.parts[part]}>
              {say.hints[part]}
            </Banner>
          ),
      )}
      {[...new Set(funds.map((row) => row.currency))].map((currency) => (
        <Figures>
          {usualParts.map((part) => (
            <Figure
              label={say.parts[part]}
              value={figure(totalOf(funds, part, currency), currency)}
              unit={currency}
            >
              {say.hints[part]}
            </Figure>
          ))}
        </Figures>
      ))}
      <Answer of={loaded} isPart>
        {() => <FundsTable oid={oid} funds={funds} file="balances" />}
      </Answer>
    </>
  );
}
