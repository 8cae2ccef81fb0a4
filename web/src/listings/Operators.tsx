import { to } from "../address.ts";
import { ask } from "../api.ts";
import type { NodesAnswer } from "../api_types.ts";
import { UserText } from "../components/UserText.tsx";
import { listed } from "../listed.ts";
import { useLoaded } from "../loaded.ts";
import { words } from "./catalogue_words.ts";

const maxNames = 5;

/** The organisations that run voters. */
export function Operators() {
  const { value } = useLoaded((signal) => ask<NodesAnswer>("/v1/nodes", { signal }), []);
  const names = new Map(
    value?.nodes.flatMap(({ role, name, oid = "" }) => (role === "voter" && name ? [[name, oid]] : [])),
  );
  if (names.size === 0) return null;
  const say = words();
  const links = [...names]
    .slice(0, maxNames)
    .map(([name, oid]) => <UserText key={name} text={name} href={to("organisation", oid)} />);
  if (names.size > maxNames) links.push(<a href={to("nodes")}>{say.more(names.size - maxNames)}</a>);
  return (
    <p class="quiet">
      {say.operatedBy(listed(links))} {names.size === 1 && say.soleOperator}
    </p>
  );
}
