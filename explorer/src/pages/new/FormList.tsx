import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Field } from "../../components/Field.tsx";
import { Disclosure, Grid, Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { useIsPhone } from "../../components/screen.ts";
import { type FormKind, forms } from "../../forms/catalogue.ts";
import { type Chain, formTitle, type Group, groupOf, groups, supports } from "./directory.ts";
import { words } from "./words.ts";

export function FormList({ chain }: { chain: Chain }) {
  const isPhone = useIsPhone();
  const [filter, setFilter] = useState("");
  const say = words();
  const terms = filter.normalize("NFKC").toLowerCase().split(/\s+/);
  const matches = (kind: FormKind) =>
    terms.every((term) => `${formTitle(kind)} ${kind}`.toLowerCase().includes(term));
  const found = [...forms.keys()].filter((kind) => supports(chain, kind) && matches(kind));
  const card = (group: Group) => {
    const links = found
      .filter((kind) => groupOf(kind) === group)
      .map((kind) => (
        <div key={kind}>
          <a href={to("new", kind)}>{formTitle(kind)}</a>
        </div>
      ));
    if (links.length === 0) return null;
    if (!isPhone || filter)
      return (
        <Section key={group} title={say.groups[group]}>
          {links}
        </Section>
      );
    return (
      <Section key={group}>
        <Disclosure title={say.groups[group]}>{links}</Disclosure>
      </Section>
    );
  };
  return (
    <>
      <PageHeader title={say.title}>{say.summary}</PageHeader>
      <div class="narrow">
        <Field label={say.filter}>
          <input
            type="text"
            maxLength={200}
            value={filter}
            onInput={(event) => setFilter(event.currentTarget.value)}
          />
        </Field>
      </div>
      <Grid>{groups.map(card)}</Grid>
      {found.length === 0 && (
        <EmptyState
          title={say.noMatches}
          action={<Button onClick={() => setFilter("")}>{say.clear}</Button>}
        />
      )}
    </>
  );
}
