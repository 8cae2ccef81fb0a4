import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type FormKind, forms } from "../../forms/catalogue.ts";
import { useLoaded } from "../../loaded.ts";
import { formTitle, loadChain, supports } from "./directory.ts";
import { FormList } from "./FormList.tsx";
import { words } from "./words.ts";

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
