import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { NodesAnswer } from "../../api_types.ts";
import { UserText } from "../../components/UserText.tsx";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

const mostNames = 5;

/** Who answers for the ledger: the organisations whose nodes vote. */
export function KeptBy() {
  const { value } = useLoaded((signal) => ask<NodesAnswer>("/v1/nodes", { signal }), []);
  const voters = value?.nodes.filter(({ role }) => role === "voter") ?? [];
  const names = [...new Map(voters.flatMap(({ name, oid = "" }) => (name ? [[name, oid]] : [])))];
  if (names.length === 0) return null;
  const say = words();
  const shown = names.slice(0, mostNames).map(([name, oid]) => (
    <a key={name} href={to("organisation", oid)}>
      <UserText text={name} most={60} />
    </a>
  ));
  const others = names.length - shown.length;
  return (
    <p class="quiet kept-by">{say.keptBy(listed(others > 0 ? [...shown, say.others(others)] : shown))}</p>
  );
}
