import type { Holder } from "circula";
import type { ComponentChildren } from "preact";
import { share } from "../../amount.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { listed } from "../../listed.ts";
import { day, lastMoment } from "../../time.ts";
import type { Register } from "./register.ts";
import type { Standing } from "./standing.ts";
import { words } from "./words.ts";

interface Props {
  readonly register: Register;
  readonly standing: Standing;
  readonly ms: number;
}

/** Who holds it. What keeps them from using it comes first. */
export function Headline({ register, standing, ms }: Props) {
  const say = words();
  const { state, rights, entries } = standing;
  const on = state === "notice" || state === "lapsed" ? lastMoment(standing.ms) : day(standing.ms);
  const holders = byShare(rights[0]?.holders ?? []);
  const last = say.held(<Names of={holders} />);
  switch (state) {
    case "none":
      return <>{say.none}</>;
    case "applied":
      return <>{say.applied(<Names of={applicantsOf(register)} />)}</>;
    case "notice":
      return (
        <>
          {entries.objections.length > 0 && say.objected}
          {ms < standing.ms ? say.notice(on) : say.noticeOver(on)}
        </>
      );
    case "refused":
      return <>{say.refused(on)}</>;
    case "in_force":
      return (
        <>
          {entries.reg_orders.length > 0 && say.stopped}
          {entries.objections.length > 0 && say.objected}
          <Holding holders={holders} />
          {rights.some((right) => !areSame(right.holders, rights[0]?.holders ?? [])) && say.differ}
          {ms === register.nowMs && register.others.length > 0 && say.others(register.others.length)}
        </>
      );
    default:
      return (
        <>
          {say[state](on)}
          {last}
        </>
      );
  }
}

const mostNamed = 3;

function Holding({ holders }: { holders: readonly Holder[] }) {
  const say = words();
  const [first, ...others] = holders;
  if (!first) return null;
  const isMany = holders.length > mostNamed;
  return (
    <>
      {isMany
        ? say.holdsMost(<Organisation oid={first.oid} />, share(first.ppm), others.length)
        : say.holds(
            <Names of={holders} />,
            others.length === 0,
            others.length > 0 && listed(holders.map(({ ppm }) => share(ppm))),
          )}
    </>
  );
}

function Names({ of: holders }: { of: readonly Pick<Holder, "oid">[] }) {
  const isLong = holders.length > mostNamed;
  const names: ComponentChildren[] = holders
    .slice(0, isLong ? mostNamed - 1 : mostNamed)
    .map(({ oid }) => <Organisation key={oid} oid={oid} />);
  if (isLong) names.push(words().andOthers(holders.length - mostNamed + 1));
  return <>{listed(names)}</>;
}

const byShare = (holders: readonly Holder[]) => [...holders].sort((a, b) => b.ppm - a.ppm);

function areSame(some: readonly Holder[], others: readonly Holder[]): boolean {
  return (
    some.length === others.length &&
    some.every(({ oid, ppm }, at) => others[at]?.oid === oid && others[at]?.ppm === ppm)
  );
}

/** Everybody who applied for it. */
export function applicantsOf({ title, registered: { fields } }: Register): { oid: string }[] {
  const together = title?.rows[0]?.fields.applicants;
  return (together ?? [fields.applicant ?? fields.maker ?? ""]).map((oid) => ({ oid }));
}
