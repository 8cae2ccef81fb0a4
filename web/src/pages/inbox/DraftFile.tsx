import { to } from "../../address.ts";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import { words } from "../../requests/words.ts";

export default membersOnly(({ who }) => {
  const say = words();
  return (
    <>
      <PageHeader title={say.draftFile} context={<a href={to("tasks")}>{say.pages.tasks}</a>} />
      <DraftToSign by={who.oid} />
    </>
  );
});
