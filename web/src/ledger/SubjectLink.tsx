import { isOrganisationCode } from "circula/internal";
import { subjectKindLabel } from "./labels/labels.ts";
import { Organisation, TitleName } from "./NameLinks.tsx";
import { subjectAddress, subjectKey } from "./subject_address.ts";

/** A link to an organisation or object. An object without a name appears as its kind and the start of its id. */
export function SubjectLink({ id }: { id: string }) {
  if (isOrganisationCode(id)) return <Organisation oid={id} />;
  if (/^(as|pd|en)-/.test(id)) return <TitleName id={id} />;
  const [kind = ""] = subjectKey(id).split("/");
  return (
    <a href={subjectAddress(id)} title={id}>
      {subjectKindLabel(kind)} {id.slice(0, 9)}
    </a>
  );
}
