import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { type FormKind, forms } from "../../forms/catalogue.ts";
import { RecordForm } from "../../forms/RecordForm.tsx";
import { formSpec } from "../../forms/spec.ts";
import { useLoaded } from "../../loaded.ts";
import { formTitle, loadChain, supports } from "./directory.ts";
import { FormList } from "./FormList.tsx";
import { words } from "./words.ts";

export default membersOnly(({ path, query, who }) => {
  const kind = path.join(" ") as FormKind;
  const say = words();
  return (
    <Answer of={useLoaded(loadChain, [])}>
      {(chain) => {
        if (!kind) return <FormList chain={chain} />;
        if (supports(chain, kind))
          return <OneForm key={String(query)} kind={kind} query={query} by={who.oid} />;
        return (
          <PageHeader
            title={forms.has(kind) ? formTitle(kind) : say.unknown}
            actions={<Button href={to("new")}>{say.clear}</Button>}
          >
            {forms.has(kind) && say.unsupported}
          </PageHeader>
        );
      }}
    </Answer>
  );
});

function OneForm({ kind, query, by }: { kind: FormKind; query: URLSearchParams; by: string }) {
  const say = words();
  // A link can set only values that the user then sees.
  const linked = formSpec(kind, { by }).inputs.filter(
    (input) =>
      query.has(input.path) &&
      !input.hidden &&
      !input.file &&
      input.kind !== "group" &&
      input.kind !== "digest",
  );
  const initial = Object.fromEntries(
    linked.map(({ path, repeated }) => [path, repeated ? query.getAll(path) : (query.get(path) ?? "")]),
  );
  const ignored = [...query.keys()].filter((path) => !Object.hasOwn(initial, path));
  return (
    <>
      <PageHeader title={formTitle(kind)} context={<a href={to("new")}>{say.title}</a>} />
      {ignored.length > 0 && (
        <Banner tone="warning" title={say.ignored}>
          <UserText text={ignored.join(", ")} />
        </Banner>
      )}
      <RecordForm kind={kind} by={by} initial={initial} asksSigners />
    </>
  );
}
