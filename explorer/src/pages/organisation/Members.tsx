import { UserPlus } from "lucide-preact";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { useLoaded } from "../../loaded.ts";
import { membersOnly } from "../../members_only.tsx";
import { DirectoryTable, loadOrganisations } from "./Directory.tsx";
import { MembershipButton } from "./MembershipButton.tsx";
import { words } from "./words.ts";

export default membersOnly(function Members({ who, page, query }) {
  const organisations = useLoaded(loadOrganisations, []);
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
      <PageHeader title={say.members} actions={actions}>
        {say.membersSummary}
      </PageHeader>
      <Answer of={organisations} isPart>
        {(rows) => (
          <DirectoryTable
            rows={rows.filter(({ fields }) => fields.admitted_by === who.oid)}
            page={page}
            query={query}
            action={{ title: say.action, show: (member) => <MembershipButton member={member} /> }}
          />
        )}
      </Answer>
    </>
  );
});
