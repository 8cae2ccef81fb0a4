import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Button, FileButton } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { downloadText } from "../../download.ts";
import { useDrop } from "../../drop.ts";
import { type Kind, kindLabel, kinds, sentDigest, templateText } from "./definition.ts";
import { words } from "./words.ts";

const Files = lazy(() => import("./Files.tsx"));
const Unmatched = lazy(() => import("./Unmatched.tsx"));
const SentRows = lazy(() => import("./SentRows.tsx"));

const kindsByRole: Readonly<Record<string, readonly Kind[]>> = {
  exchange: ["members", "products"],
  bank: ["deposits"],
  registrar: ["assets", "products"],
  regulator: ["catalogue"],
};

let lastFiles: readonly File[] = [];

/** "#/import/KIND". With "?from=assets", it reopens the last file. */
function Import({ who, path, query }: MemberPageProps) {
  const say = words();
  const usual = who.kinds.flatMap(
    (role): readonly Kind[] => kindsByRole[role] ?? ["catalogue", "assets", "products"],
  );
  const kind = kinds.find((name) => name === path[0]) ?? usual[0] ?? "catalogue";
  const [chosen, setChosen] = useState({ files: query.has("from") ? lastFiles : [], serial: 0 });
  const choose = (files: Iterable<File> = []) => {
    lastFiles = [...files];
    if (lastFiles.length > 0) setChosen({ files: lastFiles, serial: chosen.serial + 1 });
  };
  useDrop(choose);
  const isOpen = chosen.files.length > 0;
  const chooser = (
    <FileButton kind={isOpen ? undefined : "primary"} multiple onFiles={choose}>
      {say.chooseFile}
    </FileButton>
  );
  const template = (
    <Button
      icon={Download}
      onClick={() => downloadText(`${kind}-template.csv`, "text/csv", templateText(kind))}
    >
      {say.template}
    </Button>
  );
  const tabs = kinds.filter((name) => name === kind || usual.includes(name));
  return (
    <>
      <PageHeader title={say.pages.import} actions={[template, isOpen && chooser]}>
        {say.summary}
      </PageHeader>
      <Tabs
        label={say.kinds}
        of={tabs}
        current={kind}
        titles={kindLabel}
        href={(name) => to("import", name)}
      />
      {isOpen ? (
        <Files key={chosen.serial} files={chosen.files} kind={kind} who={who} />
      ) : (
        <Section>
          <EmptyState title={say.drop} action={chooser}>
            {say.dropHint}
          </EmptyState>
        </Section>
      )}
    </>
  );
}

export default membersOnly((props) => {
  const exchange = props.query.get("unmatched");
  if (exchange) return <Unmatched key={exchange} exchange={exchange} who={props.who} />;
  const digest = sentDigest(props.query);
  return digest ? <SentRows key={digest} digest={digest} who={props.who} /> : <Import {...props} />;
});
