import { type BundleFacts, cutoffOf } from "circula";
import { votingCosigners } from "circula/internal";
import { endInstant, isoMoment, moment } from "../time.ts";
import { words } from "./words.ts";

/** The point in time that a bundle proves, which can be earlier than its block. */
export function provenMoment(facts: BundleFacts): string {
  const { beforeMs, height } = cutoffOf(facts);
  if (height !== undefined) return words().block(String(height));
  return beforeMs === undefined ? moment(facts.block.time_ms) : endInstant(Number(beforeMs));
}

/** The same for CSV files: the last instant that is included. */
export function provenIsoMoment(facts: BundleFacts): string {
  const { beforeMs, height } = cutoffOf(facts);
  if (height !== undefined) return provenMoment(facts);
  return isoMoment(beforeMs === undefined ? facts.block.time_ms : Number(beforeMs) - 1);
}

/** The proof's date and signers. */
export function Moment({ facts }: { facts: BundleFacts }) {
  const say = words();
  const { checkpoint } = facts.checkpoint;
  return (
    <>
      <p class="quiet">
        {say.asOf(provenMoment(facts), checkpoint.origin)} ·{" "}
        {say.signedBy(votingCosigners(facts.checkpoint).length)}
      </p>
      {cutoffOf(facts).unreached && <p>{say.unsettled}</p>}
    </>
  );
}
