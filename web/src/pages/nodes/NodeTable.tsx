import { to } from "../../address.ts";
import type { NodeMember } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { isFailedVoter } from "../../ledger/all_nodes.ts";
import { wordFor } from "../../ledger/words.ts";
import { isoDay, moment, shortDay } from "../../time.ts";
import { words } from "./words.ts";

export function NodeTable({ nodes }: { nodes: readonly NodeMember[] }) {
  const say = words();
  const hasDetails = nodes.some(({ findings }) => findings);
  const columns: Column<NodeMember>[] = [
    { title: say.number, show: ({ node_id }) => say.node(node_id), csv: ({ node_id }) => String(node_id) },
    {
      title: say.runBy,
      show: ({ name, oid = "" }) =>
        name ? <UserText text={name} most={80} href={to("organisation", oid)} /> : oid || "—",
      csv: ({ name, oid }) => name ?? oid ?? "",
    },
    { title: say.role, show: ({ role }) => wordFor(say.roles, role) },
    { title: say.status, show: (node) => <NodeStatus node={node} />, csv: ({ counts }) => String(counts) },
  ];
  return (
    <Table
      caption={say.all}
      columns={hasDetails ? [...columns, ...details(nodes)] : columns}
      rows={nodes}
      file="nodes"
    />
  );
}

function NodeStatus({ node }: { node: NodeMember }) {
  const say = words();
  if (!node.up) return <Badge tone="down">{say.down}</Badge>;
  return isFailedVoter(node) ? (
    <Badge tone="warning">{say.notVoting}</Badge>
  ) : (
    <Badge tone="valid">{say.up}</Badge>
  );
}

function lastSeen({ up, findings }: NodeMember): string {
  const lost = findings?.find(({ finding }) => finding === "unreachable");
  return up ? words().now : lost ? moment(lost.since_ms) : "—";
}

/** An unreachable node's last reported lag and disk space are out of date, so they are not shown. */
function details(nodes: readonly NodeMember[]): Column<NodeMember>[] {
  const say = words();
  const certificate: Column<NodeMember> = {
    title: say.certificate,
    show: ({ certificate_ends_ms: ends }) => (ends ? shortDay(ends) : "—"),
    csv: ({ certificate_ends_ms: ends }) => (ends ? isoDay(ends) : ""),
  };
  const hasCertificates = nodes.some(({ certificate_ends_ms }) => certificate_ends_ms);
  return [
    { title: say.lastSeen, show: lastSeen },
    { title: say.version, show: ({ program }) => program ?? "—", csv: ({ program }) => program ?? "" },
    {
      title: say.behind,
      figures: true,
      show: ({ up, behind }) => (up && behind) || "—",
      csv: ({ behind }) => behind ?? "",
    },
    {
      title: say.disk,
      show: ({ up, disk }) => wordFor(say.disks, up ? disk : undefined),
      csv: ({ disk }) => disk ?? "",
    },
    ...(hasCertificates ? [certificate] : []),
  ];
}
