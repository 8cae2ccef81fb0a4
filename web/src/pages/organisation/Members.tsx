import { UserPlus } from "lucide-preact";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { useLoaded } from "../../loaded.ts";
import { DirectoryTable, loadMembers } from "../../members/Directory.tsx";
import { words } from "../../members/words.ts";

export default membersOnly(function Members({ who, page, query }) {
  const organisations = useLoaded((signal) => loadMembers(who.oid, signal), []);
  const say = words();
  const actions = [
    <Button href={to("organisations")}>{say.allOrganisations}</Button>,
    who.kinds.includes("exchange") && (
      <Button kind="primary" icon={UserPlus} href={to("new", "org register")}>
        {say.admit}
      </Button>
    ),
  ];
  return (
    <>
      <PageHeader title={say.pages.members} actions={actions}>
        {say.membersSummary}
      </PageHeader>
      <Answer of={organisations} isPart>
        {(rows) => <DirectoryTable rows={rows} page={page} query={query} />}
      </Answer>
    </>
  );
});
