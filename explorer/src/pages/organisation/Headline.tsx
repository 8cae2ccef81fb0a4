import { UserText } from "../../components/UserText.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import { day } from "../../time.ts";
import type { OrganisationRecord } from "./load.ts";
import { words } from "./words.ts";

/** Who it is and since when; what keeps it from acting comes first. */
export function Headline({ record }: { record: OrganisationRecord }) {
  const { subject, oid, sinceMs, change, holdings, offers } = record;
  const { kinds, profile, status } = subject.fields;
  const say = words();
  const name = <UserText text={profile?.name ?? oid} most={80} />;
  const changed = day(change?.ms ?? subject.last.time_ms);
  if (status === "exited") return <>{say.left(name, changed)}</>;
  const roles = kinds.map((kind) => wordFor(ledgerWords().organisations, kind));
  const held = holdings.filter(({ state }) => state === "certified").length;
  const onSale = new Set(
    offers.flatMap(({ listing, product }) => (listing && listing.exchange !== oid ? [product.id] : [])),
  ).size;
  return (
    <>
      {status === "suspended" ? say.suspended(name, changed) : say.since(name, listed(roles), day(sinceMs))}
      {held + onSale > 0 && say.owns(held, onSale)}
    </>
  );
}
