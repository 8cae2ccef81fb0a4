import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { FileField } from "../../components/FileField.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { isSupervisor } from "../../ledger/access.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../oversight/case_words.ts";
import { OpenTable } from "../../oversight/OpenTable.tsx";
import { openCases } from "../../oversight/open_cases.ts";

export function Cases({ who }: { who: Who | undefined }) {
  const open = useLoaded((signal) => openCases(who, signal), [who?.oid]);
  const say = words();
  return (
    <>
      <PageHeader
        title={say.pages.case}
        actions={<Button href={to("regulatory-orders")}>{say.pages["regulatory-orders"]}</Button>}
      >
        {!isSupervisor(who) && say.onlyObjections}
      </PageHeader>
      <FindCase />
      <Answer of={open} isPart>
        {(cases) => <OpenTable caption={say.openCases} cases={cases} />}
      </Answer>
    </>
  );
}

export function FindCase() {
  const say = words();
  return (
    <Section title={say.findCase}>
      <SearchField hint={say.findHint} button={say.open} page="case" isLarge />
      <FileField page="case" />
    </Section>
  );
}
