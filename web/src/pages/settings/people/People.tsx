import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Badge } from "../../../components/Badge.tsx";
import { Button } from "../../../components/Button.tsx";
import { Id } from "../../../components/Id.tsx";
import { Section } from "../../../components/Layout.tsx";
import { lazy } from "../../../components/lazy.tsx";
import { Table } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { publicLink } from "../../../connection.ts";
import { roleOf, roleWords } from "../../../identity/roles.ts";
import { useAccount } from "../../../identity/site/device.ts";
import { usageName } from "../../../identity/words.ts";
import { listed } from "../../../listed.ts";
import { useLoaded } from "../../../loaded.ts";
import type { Portal } from "../../../portal/client.ts";
import { loadPeople, type Person } from "./load.ts";
import { words } from "./words.ts";

const Removal = lazy(() => import("./Removal.tsx"));
const invitation = to("join", { for: "key" });

export default function People({ oid }: { oid: string }) {
  const say = words();
  const own = useAccount()?.mail;
  const [removal, setRemoval] = useState<{ person: Person; portal: Portal | undefined }>();
  const loaded = useLoaded((signal) => loadPeople(oid, signal), [oid, removal]);
  if (removal) return <Removal oid={oid} {...removal} close={() => setRemoval(undefined)} />;
  const identity = ({ name, mail, keys: [first] }: Person) => [
    name ? <UserText text={name} /> : <Id value={first?.key ?? ""} />,
    <div class="quiet">{mail ? <UserText text={mail} /> : say.ownKeys}</div>,
  ];
  const powers = ({ mail, keys }: Person) => {
    const usages = [...new Set(keys.map(({ usage }) => usage))];
    const role = mail && roleOf(usages);
    return role ? roleWords().names[role] : listed(usages.map(usageName));
  };
  return (
    <Answer of={loaded} isPart>
      {({ people, portal }) => {
        const officers = people.filter(({ keys }) => keys.some(({ usage }) => usage === "officer"));
        const action = (person: Person) => {
          if (own && person.mail === own) return <Badge>{say.yourAccount}</Badge>;
          if (officers.length === 1 && officers.includes(person)) return say.lastOfficer;
          return (
            <Button kind="link" onClick={() => setRemoval({ person, portal })}>
              {say.remove}
            </Button>
          );
        };
        return (
          <>
            <Table<Person>
              caption={say.people}
              rows={people}
              columns={[
                { title: say.person, show: identity },
                { title: say.role, show: powers },
                { title: say.action, show: action },
              ]}
            />
            <p class="quiet">{portal ? say.fromPortal : say.noPortal}</p>
            <Section title={say.add}>
              {portal ? (
                <>
                  <p>{(portal.site ? say.inviteToSite : say.inviteToApp)(oid)}</p>
                  <pre class="secret">
                    {portal.site ? `${portal.url}/${invitation}` : publicLink(invitation)}
                  </pre>
                </>
              ) : (
                <a href={to("new", "key add")}>{say.addKey}</a>
              )}
            </Section>
          </>
        );
      }}
    </Answer>
  );
}
