import type { ComponentType } from "preact";
import type { PageProps } from "../address.ts";
import type { Who } from "../api_types.ts";
import { SignInRequired } from "./Problem.tsx";

export type MemberPageProps = PageProps & { readonly who: Who };

/** Wraps a page that requires a session. */
export function membersOnly(Page: ComponentType<MemberPageProps>): ComponentType<PageProps> {
  return ({ who, ...address }) => (who ? <Page {...address} who={who} /> : <SignInRequired />);
}
