import { to } from "../address.ts";
import { UserText } from "../components/UserText.tsx";
import { listed } from "../listed.ts";
import { titleSubject, useName } from "./names.ts";

const mostCharacters = 80;

/** An organisation by its name, or its code until that is known. */
export function Organisation({ oid }: { oid: string }) {
  return <Named subject={`org/${oid}`} id={oid} href={to("organisation", oid)} />;
}

export const Organisations = ({ of }: { of: readonly string[] }) =>
  listed(of.map((oid) => <Organisation oid={oid} />));

/** An asset, product or catalogue entry by its name. `page` selects the page for a title, and `href` replaces the link. */
export function TitleName({
  id,
  page = "title",
  href,
}: {
  id: string;
  page?: string;
  href?: string | undefined;
}) {
  return (
    <Named subject={titleSubject(id)} id={id} href={href ?? to(id.startsWith("en-") ? "entry" : page, id)} />
  );
}

function Named({ subject, id, href }: { subject: string; id: string; href: string }) {
  const name = useName(subject);
  return (
    <a href={href} title={id}>
      {name ? <UserText text={name} most={mostCharacters} /> : id}
    </a>
  );
}
