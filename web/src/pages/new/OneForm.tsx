import { formTitle } from "../../actions/directory.ts";
import { words } from "../../actions/words.ts";
import { Banner } from "../../components/Banner.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import type { FormKind } from "../../forms/catalogue.ts";
import { RecordForm } from "../../forms/RecordForm.tsx";
import { formSpec } from "../../forms/spec.ts";
import { SubjectLink } from "../../ledger/SubjectLink.tsx";
import { ownersIn } from "../../ledger/subject_address.ts";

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
  const [object] = ownersIn(linked.map(({ path }) => query.get(path)).join("/"));
  const ignored = [...query.keys()].filter((path) => !Object.hasOwn(initial, path));
  return (
    <>
      <PageHeader title={formTitle(kind)} context={object && <SubjectLink id={object} />} />
      {ignored.length > 0 && (
        <Banner tone="warning" title={say.ignored}>
          <UserText text={ignored.join(", ")} />
        </Banner>
      )}
      <RecordForm kind={kind} by={by} initial={initial} asksSigners />
    </>
  );
}
