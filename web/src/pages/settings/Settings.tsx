import { type PageProps, to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SignInRequired } from "../../components/Problem.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { authenticConnection, connection, isSigningApp, isSite } from "../../connection.ts";
import { memberLinks } from "../../navigation.ts";
import { ConnectionForm } from "./ConnectionForm.tsx";
import { Keys } from "./Keys.tsx";
import { Portals } from "./Portals.tsx";
import { words } from "./words.ts";

const SiteAccount = lazy(() => import("./account/SiteAccount.tsx"));
const People = lazy(() => import("./people/People.tsx"));
const InvoiceForm = lazy(() => import("../../invoices/InvoiceForm.tsx"));
const Notices = lazy(() => import("./notices/Notices.tsx"));

export default function Settings({ who, path: [wanted, operator] }: PageProps) {
  const say = words();
  const pinned = connection();
  const shown: Partial<Record<string, boolean>> = {
    account: isSite,
    invoices: !who || memberLinks(who).includes("purchases"),
    connection: isSigningApp,
  };
  const names = (["account", "keys", "people", "notices", "invoices", "connection"] as const).filter(
    (name) => shown[name] ?? true,
  );
  const tab = names.find((name) => name === wanted) ?? names[0];

  return (
    <>
      <PageHeader
        title={say.settings}
        actions={
          who && [
            isSite && <Button href={to("draft")}>{say.openDraftFile}</Button>,
            <Button href={to("new")}>{say.allForms}</Button>,
          ]
        }
      />
      <Tabs
        label={say.settings}
        of={names}
        current={tab}
        titles={{ ...say, invoices: say.invoiceDetails }}
        href={(name) => to("settings", name)}
      />
      {tab === "account" && <SiteAccount />}
      {tab === "keys" && (who ? <Keys oid={who.oid} /> : <SignInRequired isPart />)}
      {tab === "people" && (who ? <People oid={who.oid} /> : <SignInRequired isPart />)}
      {tab === "notices" && (who ? <Notices who={who} operator={operator} /> : <SignInRequired isPart />)}
      {tab === "invoices" && (who ? <InvoiceForm /> : <SignInRequired isPart />)}
      {tab === "connection" && (
        <Section>
          {who && <p>{say.signsOut}</p>}
          <ConnectionForm />
          <Disclosure title={say.pinnedPolicy}>
            <pre>{pinned?.policy}</pre>
          </Disclosure>
        </Section>
      )}
      {tab === "connection" && authenticConnection() && <Portals />}
    </>
  );
}
