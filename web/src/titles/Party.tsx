import type { TitleStory } from "circula/internal";
import { isOrganisationCode } from "circula/internal";
import { to } from "../address.ts";
import { CurrentName } from "../components/CurrentName.tsx";
import { UserText } from "../components/UserText.tsx";

const pages: Readonly<Record<string, string>> = {
  as: "title",
  pd: "title",
  ro: "regulatory-orders",
  ct: "deal",
};

/** The page of an id in a title's story. */
export function addressOf(id: string): string | undefined {
  if (isOrganisationCode(id)) return to("organisation", id);
  if (/^[0-9a-f]{64}$/.test(id)) return to("record", id);
  if (/^[A-Z]/.test(id)) return to("certificate", id);
  const page = pages[id.slice(0, 2)];
  return page && to(page, id);
}

/** An organisation or title, by the name that the story proves. */
export function Party({ id = "", story }: { id: string | undefined; story: TitleStory }) {
  const name = story.names.get(id);
  const now = story.nameChanges.get(id)?.at(-1)?.name;
  return (
    <>
      <a href={addressOf(id) ?? ""} title={id}>
        {name ? <UserText text={name} most={80} /> : id}
      </a>
      <CurrentName of={now === name ? undefined : now} />
    </>
  );
}
