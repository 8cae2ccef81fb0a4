import { hasSharing, isOrganisationCode } from "circula/internal";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { isSupervisor } from "../../ledger/access.ts";
import { rulesInForce } from "../../ledger/queries.ts";
import { entries, searchText } from "../../listings/load.ts";
import { Results, setParameter } from "../../listings/Results.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../sharing/words.ts";
import { Department } from "./Department.tsx";
import { Departments } from "./Departments.tsx";
import { Requests } from "./Requests.tsx";

const views = {
  departments: ({ query }: MemberPageProps) => <Departments year={query.get("year") ?? ""} />,

  received: ({ who }: MemberPageProps) => <Requests of={`org/${who.oid}`} side="provider" />,
  sent: ({ who }: MemberPageProps) => <Requests of={`org/${who.oid}`} side="receiver" />,
  entries: OwnEntries,
};
type View = keyof typeof views;

export default membersOnly(Sharing);

/** "#/sharing/VIEW", or "#/sharing/OID" for one department. */
function Sharing(props: MemberPageProps) {
  const {
    who,
    path: [wanted = ""],
  } = props;
  const say = words();
  const inForce = useLoaded(rulesInForce, []);
  if (wanted === "review") location.replace(to("tasks", { action: "review_entry" }));
  if (isOrganisationCode(wanted)) return <Department oid={wanted} reader={who.oid} />;
  const shares = !isSupervisor(who) || who.kinds.includes("department");
  const offered = (Object.keys(views) as View[]).filter((view) =>
    view === "departments" ? isSupervisor(who) : shares,
  );
  const current = offered.find((view) => view === wanted) ?? offered[0] ?? "received";
  const Content = views[current];
  const address = (view: View) => to("sharing", view);
  const browse = <Button href={to("catalogue", { tab: "entries" })}>{say.browse}</Button>;
  const add = [
    <Button href={to("import", "catalogue")}>{say.import}</Button>,
    <Button href={to("new", "catalogue enter")}>{say.add}</Button>,
  ];
  return (
    <Answer of={inForce}>
      {(rules) =>
        !hasSharing(rules)
          ? [<PageHeader title={say.title} />, <EmptyState title={say.unsupported} action={browse} />]
          : [
              <PageHeader
                title={say.title}
                actions={[browse, shares && add]}
                proof={<Badge>{say.unverified}</Badge>}
              />,
              offered.length > 1 && (
                <Tabs label={say.title} of={offered} current={current} titles={say.tabs} href={address} />
              ),
              <Content {...props} />,
            ]
      }
    </Answer>
  );
}

function OwnEntries({ who, query }: MemberPageProps) {
  return (
    <>
      <SearchField
        hint={words().searchEntries}
        initial={searchText(query)}
        onSearch={(typed) => setParameter("q", typed ? [typed] : [])}
      />
      <Results
        of={{
          ...entries,
          fixed: { kind: "catalogue", all: "1", supplier: who.oid },
          facets: ["status", "attribute"],
        }}
        query={query}
      />
    </>
  );
}
