import type { PageProps } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { taskAddress } from "../../ledger/deal/task_address.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { HistoryProof, SubjectProof } from "../../proof/Proof.tsx";
import { Headline } from "./Headline.tsx";
import { Licence } from "./Licence.tsx";
import { type Deal as LoadedDeal, loadDeal } from "./load.ts";
import { Milestones } from "./Milestones.tsx";
import { NotParty } from "./NotParty.tsx";
import { Steps } from "./Steps.tsx";
import { words } from "./words.ts";

/** A deal from its listing to the payout: how far it is, and who acts next. */
export default function Deal({ path: [id = ""], who }: PageProps) {
  const deal = useLoaded((signal) => loadDeal(id, signal), [id]);
  const code = deal.problem?.code;
  if (code === "E_SESSION" || code === "E_NOT_PARTY") return <NotParty isSignedIn={who !== undefined} />;
  return <Answer of={deal}>{(value) => <Shown deal={value} reader={who?.oid ?? ""} />}</Answer>;
}

function Shown({ deal, reader }: { deal: LoadedDeal; reader: string }) {
  const say = words();
  const [first] = deal.tasks;
  const { order, contract, licence, histories } = deal;
  const { product = "", buyer = "", seller = "", exchange = "" } = contract?.fields ?? order?.fields ?? {};
  const party = (oid: string | undefined) => oid && <Organisation oid={oid} />;
  return (
    <>
      <Sentence title={say.title} at={String(deal.nowMs)}>
        <Headline deal={deal} reader={reader} />
      </Sentence>
      {first?.actors.includes(reader) && (
        <p>
          <a href={taskAddress((contract ?? order)?.id ?? "", first.action, first.milestone)}>{say.doIt}</a>
        </p>
      )}
      <Facts
        rows={[
          [say.product, product && <TitleName id={product} />],
          [say.seller, party(seller)],
          [say.buyer, party(buyer)],
          [say.exchange, exchange ? party(exchange) : say.offExchange],
          [say.arbitrator, party(contract?.fields.forum)],
          [say.contract, contract && <Id value={contract.id} />],
          [say.order, order && <Id value={order.id} />],
        ]}
      />
      <p>
        <button type="button" onClick={() => print()}>
          {say.print}
        </button>
      </p>
      {contract && (
        <Milestones
          contract={{ ...contract.fields, milestones: deal.milestones }}
          tasks={deal.tasks}
          reader={reader}
        />
      )}
      <Steps deal={deal} />
      {licence && <Licence fields={licence.fields} />}
      <section>
        <h2>{say.proofs}</h2>
        <Facts
          rows={[
            [say.amounts, contract && <SubjectProof of={contract} />],
            [say.price, order && <SubjectProof of={order} />],
            [say.licence, licence && <SubjectProof of={licence} />],
            [say.steps, histories.map((history) => <HistoryProof key={history.subject} of={history} />)],
          ]}
        />
      </section>
    </>
  );
}
