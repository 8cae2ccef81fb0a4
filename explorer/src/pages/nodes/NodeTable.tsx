import { to } from "../../address.ts";
import type { NodeMember } from "../../api_types.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { wordFor } from "../../ledger/words.ts";
import { isoDay, shortDay } from "../../time.ts";
import { words } from "./words.ts";

export function NodeTable({ nodes }: { nodes: readonly NodeMember[] }) {
  const say = words();
  const hasDetails = nodes.some(({ findings }) => findings);
  const columns: Column<NodeMember>[] = [
    { title: say.number, show: ({ node_id }) => say.node(node_id), csv: ({ node_id }) => String(node_id) },
    {
      title: say.runBy,
      show: ({ name, oid = "" }) =>
        name ? (
          <a href={to("organisation", oid)}>
            <UserText text={name} most={80} />
          </a>
        ) : (
          oid || "—"
        ),
      csv: ({ name, oid }) => name ?? oid ?? "",
    },
    { title: say.counts, show: (node) => <Counts node={node} />, csv: ({ counts }) => String(counts) },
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

function Counts({ node: { role, counts, up } }: { node: NodeMember }) {
  const say = words();
  if (role === "learner") return up ? say.follows : say.unreached;
  return counts ? say.yes : <strong>{say.no}</strong>;
}

function details(nodes: readonly NodeMember[]): Column<NodeMember>[] {
  const say = words();
  const certificate: Column<NodeMember> = {
    title: say.certificate,
    show: ({ certificate_ends_ms: ends }) => (ends ? shortDay(ends) : "—"),
    csv: ({ certificate_ends_ms: ends }) => (ends ? isoDay(ends) : ""),
  };
  const hasCertificates = nodes.some(({ certificate_ends_ms }) => certificate_ends_ms);
  return [
    { title: say.program, show: ({ program }) => program ?? "—", csv: ({ program }) => program ?? "" },
    {
      title: say.behind,
      figures: true,
      show: ({ behind }) => behind ?? "—",
      csv: ({ behind }) => behind ?? "",
    },
    { title: say.disk, show: ({ disk }) => wordFor(say.disks, disk), csv: ({ disk }) => disk ?? "" },
    ...(hasCertificates ? [certificate] : []),
  ];
}
