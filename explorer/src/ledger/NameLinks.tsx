import { to } from "../address.ts";
import { UserText } from "../components/UserText.tsx";
import { titleSubject, useName } from "./names.ts";

const mostCharacters = 80;

/** An organisation by its name, or its code until that is known. */
export function Organisation({ oid }: { oid: string }) {
  return <Named subject={`org/${oid}`} id={oid} page="organisation" />;
}

/** An asset, product or catalogue entry by its name. `page` selects the page for a title. */
export function TitleName({ id, page = "title" }: { id: string; page?: string }) {
  return <Named subject={titleSubject(id)} id={id} page={id.startsWith("en-") ? "entry" : page} />;
}

function Named({ subject, id, page }: { subject: string; id: string; page: string }) {
  const name = useName(subject);
  return (
    <a href={to(page, id)} title={id}>
      {name ? <UserText text={name} most={mostCharacters} /> : id}
    </a>
  );
}
