import { type Chain, formTitle, loadChain, recordLabel, supports } from "../../actions/directory.ts";
import { words } from "../../actions/words.ts";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { type FormKind, forms } from "../../forms/catalogue.ts";
import { linkedColumn, textColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";

const OneForm = lazy(() => import("./OneForm.tsx"));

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

/** For records that concern no object with a page, such as a resolution. */
function FormList({ chain }: { chain: Chain }) {
  const say = words();
  const form = linkedColumn(textColumn(say.form, formTitle), (kind) => to("new", kind));
  return (
    <>
      <PageHeader title={say.allForms}>{say.summary}</PageHeader>
      <Table
        caption={say.forms}
        columns={[form, { ...textColumn(say.recordType, recordLabel), isMinor: true }]}
        rows={[...forms.keys()].filter((kind) => supports(chain, kind))}
      />
    </>
  );
}
