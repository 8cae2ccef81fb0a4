import type { PageProps } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Problem } from "../../components/Problem.tsx";
import { Member } from "./Member.tsx";
import { Operator } from "./Operator.tsx";

/** What somebody who is signed in comes for, in a few lines that lead to the pages. */
export default function Overview({ who }: PageProps) {
  if (!who) return <Problem problem={{ code: "E_SESSION", title: "", status: 401 }} isWholePage />;
  const View = viewFor(who);
  return <View who={who} />;
}

function viewFor({ runs_node }: Who) {
  return runs_node ? Operator : Member;
}
