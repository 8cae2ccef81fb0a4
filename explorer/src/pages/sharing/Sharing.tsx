import { isOrganisationCode } from "circula";
import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { isRegulator, isSupervisor } from "../../ledger/access.ts";
import { useLoaded } from "../../loaded.ts";
import { entries, searchText } from "../catalogue/load.ts";
import { Results, setParameter } from "../catalogue/Results.tsx";
import { Department } from "./Department.tsx";
import { Departments } from "./Departments.tsx";
import { Requests } from "./Requests.tsx";
import { words } from "./words.ts";

const Reviews = lazy(() => import("./Reviews.tsx"));

const views = {
  departments: ({ query }: MemberPageProps) => <Departments year={query.get("year") ?? ""} />,
  review: ({ who }: MemberPageProps) => <Reviews oid={who.oid} />,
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
  const status = useLoaded((signal) => ask<Status>("/v1/status", { signal }), []);
  if (isOrganisationCode(wanted)) return <Department oid={wanted} reader={who.oid} />;
  const shares = !isSupervisor(who) || who.kinds.includes("department");
  const offered = (Object.keys(views) as View[]).filter((view) =>
    view === "departments" ? isSupervisor(who) : view === "review" ? isRegulator(who) : shares,
  );
  const current = offered.find((view) => view === wanted) ?? offered[0] ?? "received";
  const Content = views[current];
  const tabs = offered.map((view) => ({
    title: say.tabs[view],
    href: to("sharing", view),
    isCurrent: view === current,
  }));
  const browse = <Button href={to("catalogue", { tab: "entries" })}>{say.browse}</Button>;
  const add = [
    <Button href={to("import", "catalogue")}>{say.import}</Button>,
    <Button href={to("new", "catalogue enter")}>{say.add}</Button>,
  ];
  return (
    <Answer of={status}>
      {({ rules }) =>
        rules.in_force < 3
          ? [<PageHeader title={say.title} />, <EmptyState title={say.unsupported} action={browse} />]
          : [
              <PageHeader
                title={say.title}
                actions={[browse, shares && add]}
                proof={<Badge>{say.unverified}</Badge>}
              />,
              tabs.length > 1 && <Tabs label={say.title} tabs={tabs} />,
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
