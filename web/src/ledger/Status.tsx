import type { Shape } from "circula";
import { Badge } from "../components/Badge.tsx";
import type { Column } from "../components/Table.tsx";
import type { Tone } from "../components/tone.ts";
import { choiceWord, words } from "./words.ts";

const statuses: Partial<Record<Tone, readonly string[]>> = {
  valid: [
    "active",
    "certified",
    "listed",
    "accepted",
    "settled",
    "completed",
    "paid",
    "executed",
    "contracted",
  ],
  pending: ["applied", "notice", "open", "pending", "placed", "ordered", "funded", "delivered", "proposed"],
  frozen: ["frozen", "suspended", "suspended_at_exchange"],
  warning: ["disputed", "returned", "over_cap"],
  down: ["refused", "rejected", "revoked", "failed", "declined"],
};

const toneOf = (status: string) =>
  (Object.keys(statuses) as Tone[]).find((tone) => statuses[tone]?.includes(status)) ?? "inactive";

function statusLabel(status: string): string {
  const labels: Readonly<Record<string, string>> = words().states;
  return (Object.hasOwn(labels, status) && labels[status]) || choiceWord(status);
}

/** A suspension at one exchange leaves the `status` field active. */
export const memberStatus = ({ status, suspending_exchange }: Shape<"OrgState">) =>
  suspending_exchange ? "suspended_at_exchange" : status;

/** The badge for the `status` field of any subject. */
export function Status({ of }: { of: string | undefined }) {
  return of ? <Badge tone={toneOf(of)}>{statusLabel(of)}</Badge> : null;
}

export const statusColumn = <Row,>(get: (row: Row) => string | undefined): Column<Row> => ({
  title: words().status,
  show: (row) => <Status of={get(row)} />,
  csv: (row) => get(row) ?? "",
  text: (row) => statusLabel(get(row) ?? ""),
});
