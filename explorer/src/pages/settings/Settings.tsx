import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { isSigningApp } from "../../identity/connection.ts";
import { ConnectionForm } from "./ConnectionForm.tsx";
import { words } from "./words.ts";

export default function Settings() {
  return (
    <>
      <PageHeader title={words().title} />
      {isSigningApp && (
        <Section>
          <ConnectionForm />
        </Section>
      )}
    </>
  );
}
