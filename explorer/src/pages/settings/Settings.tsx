import { type PageProps, to } from "../../address.ts";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SignInRequired } from "../../components/Problem.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { connection } from "../../connection.ts";
import { ConnectionForm } from "./ConnectionForm.tsx";
import { Keys } from "./Keys.tsx";
import { words } from "./words.ts";

export default function Settings({ who, path: [wanted] }: PageProps) {
  const say = words();
  const pinned = connection();
  const tab = pinned && wanted === "connection" ? wanted : "keys";
  const tabs = (["keys", "connection"] as const).map((name) => ({
    title: say[name],
    href: to("settings", name),
    isCurrent: name === tab,
  }));
  return (
    <>
      <PageHeader title={say.title} />
      {pinned && <Tabs label={say.title} tabs={tabs} />}
      {tab === "keys" && (who ? <Keys /> : <SignInRequired isPart />)}
      {tab === "connection" && (
        <Section>
          {who && <p>{say.signsOut}</p>}
          <ConnectionForm />
          <Disclosure title={say.pinnedPolicy}>
            <pre>{pinned?.policy}</pre>
          </Disclosure>
        </Section>
      )}
    </>
  );
}
