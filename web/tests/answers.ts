// A node of a chain with four voters that runs well.

import type { NodeMember, NodesAnswer, Status, Subject } from "../src/api_types.ts";

export const status = {
  node: 1,
  role: "follower",
  leader: 2,
  fingerprint: "3f1c-77aa-90d2",
  rehearsal: false,
  version: "0.6.0",
  rules: { in_force: 1, known: 5 },
  voters: 4,
  voters_up: 4,
  finality_quorum: 3,
  committed_height: "1204",
  executed_height: "1204",
  ledger_time_ms: String(Date.parse("2026-12-22T21:40:00+08:00")),
  log_size: "48211",
  findings: [],
  survives: { ordering: 1, finality: 1, text: "tolerates the failure of one more voter" },
  checkpoint: { size: "48211", height: "1204", root: "00".repeat(32) },
  ready: true,
} satisfies Partial<Status>;

export const nodes: NodesAnswer = {
  summary: {
    state: "running",
    en: "Running; tolerates one node failure",
    zh: "运行正常；还能承受 1 个节点故障",
  },
  node: 1,
  leader: 2,
  final_height: "1204",
  nodes: ["Harbour Exchange", "River Exchange", "山城数据交易所", "Northern Exchange"].map((name, at) => ({
    node_id: at + 1,
    role: "voter",
    name,
    oid: `node-${at + 1}`,
    up: true,
    counts: true,
  })),
};

const good = {
  program: "0.2.0",
  behind: "0",
  disk: "good",
  findings: [],
} satisfies Partial<NodeMember>;

/** As a regulator sees it while a node is away. */
export const nodesWithOneAway: NodesAnswer = {
  ...nodes,
  summary: {
    state: "at_risk",
    en: "Running; one more voter failure would stop the chain. Node 3 is unreachable. Start it or correct its address",
    zh: "运行正常；再有一个投票节点故障就会停止。节点 3 无法连接。启动它或更正地址",
  },
  nodes: nodes.nodes.map((node) => ({
    ...node,
    ...good,
    ...(node.node_id === 3 && {
      up: false,
      counts: false,
      findings: [
        {
          finding: "unreachable",
          node_id: 3,
          since_ms: status.ledger_time_ms,
          since: "2026-12-22T21:40:00+08:00",
          text: "",
          remedy: "",
          command: "systemctl start circula",
          symptom: { en: "Node 3 is unreachable", zh: "节点 3 无法连接" },
          impact: { en: "The chain survives one failure fewer", zh: "链可承受的故障减少一个" },
          cause: {
            en: "It is switched off, the network is interrupted, or its address is another one",
            zh: "节点已关闭、网络中断或地址有误",
          },
          action: { en: "Start it or correct its address", zh: "启动它或更正地址" },
        },
      ],
    }),
  })),
};

export function subject<Fields>(key: string, fields: Fields): Subject<Fields> {
  const [kind = "", id = ""] = key.split("/");
  const last = { index: "41", height: "17", time_ms: status.ledger_time_ms };
  const paths = { history: `/v1/history/${key}`, proof: `/v1/proofs/${key}` };
  const bytes = { history_root: "00".repeat(32), value: "" };
  return { subject: key, kind, id, version: "1", fields, last, final: true, ...bytes, ...paths };
}

/** A task of GET /v1/tasks. `due` is a time at UTC+8. */
export function task(action: string, actors: string[], due?: string, more: object = {}) {
  const deadline = due ? { due_ms: String(Date.parse(`${due}+08:00`)) } : {};
  const wait = {
    waiting: [],
    meanwhile: "deal_waits",
    since: "2026-05-01T00:00:00+08:00",
    since_ms: "1777564800000",
  };
  return { action, actors, optional: false, overdue: false, ...wait, ...deadline, ...more };
}

export const recoveryTask = (institution: string) => ({
  ...subject(`key/${"ab".repeat(32)}`, {}),
  recovery: { institution, exchange: "919900000000000018", public_key: "ab".repeat(32) },
  tasks: [task("review_recovery", [institution], "2026-05-05T00:00", { otherwise: "key_valid" })],
});
