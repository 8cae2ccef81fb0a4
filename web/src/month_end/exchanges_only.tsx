import type { ComponentType } from "preact";
import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { type MemberPageProps, membersOnly } from "../components/members_only.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { words } from "./words.ts";

export const exchangesOnly = (Page: ComponentType<MemberPageProps>) =>
  membersOnly((props) => {
    if (props.who.kinds.includes("exchange")) return <Page {...props} />;
    return (
      <PageHeader title={words().exchangesOnly} actions={<Button href={to("")}>{words().home}</Button>} />
    );
  });
