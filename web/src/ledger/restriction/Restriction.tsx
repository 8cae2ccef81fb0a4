import type { ComponentChildren } from "preact";
import { to } from "../../address.ts";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Cause } from "../../components/errors/Cause.tsx";
import { Disclosure } from "../../components/Layout.tsx";
import type { Column } from "../../components/Table.tsx";
import { words as shared } from "../../components/words.ts";
import { useLoaded } from "../../loaded.ts";
import { Organisation, TitleName } from "../NameLinks.tsx";
import { Status, statusColumn } from "../Status.tsx";
import { type Restriction, restrictionOf } from "./load.ts";
import { words } from "./words.ts";

/** Explains why a sale is currently refused. */
export function RestrictionNotice({ of: restriction }: { of: Restriction }) {
  const { code, freeze } = restriction;
  const say = words();
  return (
    <Banner tone={freeze ? "frozen" : "warning"}>
      <p>
        <RestrictionCause of={restriction} />
      </p>
      <p class="quiet">
        {freeze && [<a href={to("regulatory-orders", freeze.reg_order)}>{say.order}</a>, " · "]}
        {say.unverified}
      </p>
      {!freeze && (
        <Disclosure title={say.details}>
          <Cause of={restriction} />
          <p class="quiet">{shared().code(code)}</p>
        </Disclosure>
      )}
    </Banner>
  );
}

export function RestrictionCause({ of: { code, freeze } }: { of: Restriction }) {
  const say = words();
  const causes: Readonly<Record<string, string>> = say.causes;
  if (!freeze) return causes[code] ?? say.refused;
  return say.frozenBy(
    <Organisation oid={freeze.regulator} />,
    <TitleName id={freeze.target} />,
    freeze.inherited,
    freeze.recall ? say.hasRecalled : say.hasFrozen,
  );
}

export function RestrictionBadge({
  isFrozen,
  isRecalled,
}: Record<"isFrozen" | "isRecalled", boolean | undefined>) {
  if (isRecalled) return <Badge tone="down">{words().recalled}</Badge>;
  return (
    <Badge tone={isFrozen ? "frozen" : "warning"}>{isFrozen ? words().frozen : words().saleBlocked}</Badge>
  );
}

/** A label for a table row. `children` appear only once the subject is known to be unrestricted. */
export function RestrictionMark({ subject, children }: { subject: string; children?: ComponentChildren }) {
  const { value, problem } = useLoaded(async () => ({ found: await restrictionOf(subject) }), [subject]);
  const say = words();
  if (problem) return <span class="quiet">{say.unknown}</span>;
  if (!value) return null;
  if (!value.found) return <>{children}</>;
  return (
    <RestrictionBadge isFrozen={value.found.freeze !== undefined} isRecalled={value.found.freeze?.recall} />
  );
}

/** The status of a title or listing in a list. While it is in force, a restriction takes its place. */
export function LiveStatus({ subject, status }: { subject: string; status: string | undefined }) {
  const badge = <Status of={status} />;
  const isLive = subject.startsWith("listing/")
    ? status === "listed" || status === "suspended"
    : status === "certified";
  return isLive ? (
    <RestrictionMark key={subject} subject={subject}>
      {badge}
    </RestrictionMark>
  ) : (
    badge
  );
}

export const liveStatusColumn = <Row,>(
  subjectOf: (row: Row) => string,
  statusOf: (row: Row) => string | undefined,
): Column<Row> => ({
  ...statusColumn(statusOf),
  show: (row) => <LiveStatus subject={subjectOf(row)} status={statusOf(row)} />,
});
