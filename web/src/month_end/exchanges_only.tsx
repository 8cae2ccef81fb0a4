import type { ComponentType } from "preact";
import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { type MemberPageProps, membersOnly } from "../components/members_only.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { words } from "./words.ts";

export const NotForReader = ({ title }: { title: string }) => (
  <PageHeader title={title} actions={<Button href={to("")}>{words().home}</Button>} />
);

export const exchangesOnly = (Page: ComponentType<MemberPageProps>) =>
  membersOnly((props) =>
    props.who.kinds.includes("exchange") ? (
      <Page {...props} />
    ) : (
      <NotForReader title={words().exchangesOnly} />
    ),
  );
