import { type BundleFacts, provenPledges } from "circula";
import { share } from "../amount.ts";
import { Named } from "../ledger/Named.tsx";
import { words as ledgerWords, wordFor } from "../ledger/words.ts";
import type { Beside } from "./beside.ts";
import { Finding } from "./Finding.tsx";
import { Moment, provenMoment } from "./Moment.tsx";
import { words } from "./words.ts";

export function PledgesContent({ facts, beside }: { facts: BundleFacts; beside: Beside }) {
  const say = words();
  const named = (id = "") => <Named id={id} names={beside.names} />;
  const pledges = provenPledges(facts);
  return (
    <Finding
      title={say.titles.pledges}
      claim={say.pledged(provenMoment(facts), named(facts.subject.split("/")[1]), pledges.length > 0)}
    >
      <Moment facts={facts} />
      {pledges.map(({ holder, ppm, right, lender }) => (
        <p>{say.pledgedTo(named(holder), share(ppm), wordFor(ledgerWords().rights, right), named(lender))}</p>
      ))}
    </Finding>
  );
}
