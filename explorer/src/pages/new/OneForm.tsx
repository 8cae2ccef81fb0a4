import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import type { FormKind } from "../../forms/catalogue.ts";
import { RecordForm } from "../../forms/RecordForm.tsx";
import { formSpec } from "../../forms/spec.ts";
import { formTitle } from "./directory.ts";
import { words } from "./words.ts";

export default function OneForm({ kind, query, by }: { kind: FormKind; query: URLSearchParams; by: string }) {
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
