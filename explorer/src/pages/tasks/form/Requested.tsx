import { fromView, isOrganisationCode, type Json, type Shape, TitleRequestState } from "circula";
import { Fields } from "../../../ledger/Fields.tsx";
import { askNames } from "../../../ledger/known_names.ts";
import { useLoaded } from "../../../loaded.ts";
import { words } from "./words.ts";

/** The transfer, renewal or other change that the registrar is asked to approve. */
export function Requested({ request }: { request: Shape<"TitleRequestState"> }) {
  const { change, renew, deregister, transfer, surrender } = request;
  const asked = Object.entries({ change, renew, deregister, transfer, surrender }).filter(
    ([, value]) => value,
  );
  const codes =
    JSON.stringify(asked)
      .match(/\w{18}/g)
      ?.filter(isOrganisationCode) ?? [];
  const names = useLoaded(() => askNames(codes, []), []);
  const fields = fromView(TitleRequestState, Object.fromEntries(asked) as Json);
  return (
    <section>
      <h2>{words().requested}</h2>
      <Fields type={TitleRequestState} fields={fields} names={names.value ?? { nameOf: () => undefined }} />
    </section>
  );
}
