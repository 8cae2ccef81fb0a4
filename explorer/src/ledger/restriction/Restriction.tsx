import type { ComponentChildren } from "preact";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Id } from "../../components/Id.tsx";
import { useLoaded } from "../../loaded.ts";
import { Organisation, TitleName } from "../NameLinks.tsx";
import { type Restriction, restrictionOf } from "./load.ts";
import { words } from "./words.ts";

/** Explains why a sale is currently refused. */
export function RestrictionNotice({ of: { code, detail, freeze } }: { of: Restriction }) {
  const say = words();
  const causes: Readonly<Record<string, string>> = say.causes;
  return (
    <Banner tone={freeze ? "frozen" : "warning"}>
      <p>
        {freeze
          ? say.frozenBy(
              <Organisation oid={freeze.regulator} />,
              <TitleName id={freeze.target} />,
              freeze.inherited,
            )
          : (causes[code] ?? say.refused)}
      </p>
      <p class="quiet">
        {freeze ? (
          [say.order, " ", <Id value={freeze.reg_order} />]
        ) : (
          <span lang="en">{`${code}: ${detail}`}</span>
        )}
        {" · "}
        {say.unverified}
      </p>
    </Banner>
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
    <Badge tone={value.found.freeze ? "frozen" : "warning"}>
      {value.found.freeze ? say.frozen : say.blocked}
    </Badge>
  );
}
