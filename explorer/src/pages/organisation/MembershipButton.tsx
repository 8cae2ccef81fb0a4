import type { Shape } from "circula";
import { to } from "../../address.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { words } from "./words.ts";

export type Member = RelatedSubject<Shape<"OrgState">>;

export function MembershipButton({ member: { id, fields } }: { member: Member }) {
  if (fields.status === "exited") return null;
  const operation = fields.status === "suspended" ? "reinstate" : "suspend";
  return (
    <Button href={to("new", `org ${operation}`, { [`${operation}.oid`]: id })}>{words()[operation]}</Button>
  );
}
