// The statement lines that a bank's finance staff share at the exchange's portal (docs/reference/portal.md, "Statement lines").

import { ask, type Shape } from "circula";
import { fromHex } from "circula/internal";
import { ApiProblem, thisNode } from "../../api.ts";
import { unlockedKeys } from "../../identity/keys.ts";
import { askPortal, isPortalDown, type Portal, type PortalRequest, portals } from "../../portal/client.ts";

export interface BankLine {
  readonly reference: string;
  readonly currency: string;
  /** As in "1234.50". */
  readonly amount: string;
  /** As in "2026-05-31". */
  readonly date: string;
  readonly payer: string;
  readonly member: string;
  /** How the member was found. A clerk's choice is "chosen" if it also applies to the payer's later transfers. */
  readonly match: "none" | "code" | "name" | "payout" | "chosen" | "once" | "remembered";
  readonly status: "open" | "returned" | "closed";
}

export interface FoundLines {
  readonly lines: readonly BankLine[];
  /** The latest line of each payer for which a clerk chose the member. */
  readonly choices: readonly BankLine[];
}

/** Why the lines cannot be read. */
export type Unavailable = "noPortal" | "portalDown" | "noKey";

const maxRequestLines = 200;

const inRequests = <Item>(items: readonly Item[]) =>
  Array.from({ length: Math.ceil(items.length / maxRequestLines) }, (_, at) =>
    items.slice(at * maxRequestLines, (at + 1) * maxRequestLines),
  );

function askAsClerk<Answer>(portal: Portal, path: string, options: PortalRequest): Promise<Answer> {
  // The session may belong to another of the person's keys.
  const key = unlockedKeys().find(({ usage }) => usage === "finance");
  const seed = key?.seedFor(fromHex(portal.chain_id) ?? new Uint8Array());
  return askPortal(portal, `/v1/bank-lines${path}`, { ...options, seed });
}

/** Only the exchange's own portal may learn who pays into its account. */
export async function withLines<Result>(
  exchange: string,
  use: (portal: Portal) => Promise<Result>,
): Promise<(Result & { readonly portal: Portal }) | Unavailable> {
  const portal = (await portals()).find(({ operator }) => operator === exchange);
  if (!portal) return (await isPortalDown()) ? "portalDown" : "noPortal";
  try {
    return { ...(await use(portal)), portal };
  } catch (fault) {
    const code = fault instanceof ApiProblem ? fault.problem.code : "";
    if (code === "NO_PORTAL") return "portalDown";
    if (["E_ROLE", "E_SESSION", "PORTAL_SESSION"].includes(code)) return "noKey";
    throw fault;
  }
}

/** `digests` are those of bank references, in hex. */
export async function findLines(
  portal: Portal,
  { digests, payers = [] }: { digests: readonly string[]; payers?: readonly string[] },
  signal: AbortSignal,
): Promise<FoundLines> {
  const questions = [
    ...inRequests([...new Set(digests)]).map((some) => ({ digests: some })),
    ...inRequests([...new Set(payers)]).map((some) => ({ payers: some })),
  ];
  const answers: FoundLines[] = [];
  for (const json of questions) answers.push(await askAsClerk(portal, "/search", { json, signal }));
  return { lines: answers.flatMap(({ lines }) => lines), choices: answers.flatMap(({ choices }) => choices) };
}

export async function saveLines(portal: Portal, lines: readonly BankLine[]): Promise<void> {
  for (const some of inRequests(lines)) await askAsClerk(portal, "", { json: { lines: some } });
}

/** The cells of a row to import. */
export const cellsOf = ({ reference, amount, currency, date, payer }: BankLine, exchange: string) => ({
  reference,
  amount,
  currency,
  value_date: date,
  member_name: payer,
  exchange,
});

/** The lines whose deposit the ledger has. With `toMember`, it must still belong to the line's member. */
export async function credited(
  { operator }: Portal,
  lines: readonly BankLine[],
  signal: AbortSignal,
  { toMember = false } = {},
): Promise<BankLine[]> {
  const found: BankLine[] = [];
  for (const some of inRequests(lines)) {
    const rows = some.map((line, row) => ({
      row,
      cells: { ...cellsOf(line, operator), ...(toMember && { member: line.member }) },
    }));
    const body = new TextEncoder().encode(JSON.stringify({ kind: "deposits", rows }));
    const plan = await ask<Shape<"ImportPlan">>(thisNode(signal), "/v1/imports/plan", {
      method: "POST",
      body,
    });
    found.push(...some.filter((_, at) => plan.rows[at]?.status === "done"));
  }
  return found;
}

/** The open lines, followed by those returned lately. A line stays open until the ledger has its deposit. */
export const loadUnmatched = (exchange: string, signal: AbortSignal) =>
  withLines(exchange, async (portal) => {
    const { lines, has_more } = await askAsClerk<{ lines: BankLine[]; has_more: boolean }>(portal, "", {
      signal,
    });
    const settled = await credited(
      portal,
      lines.filter(({ status }) => status === "open"),
      signal,
    );
    await saveLines(
      portal,
      settled.map((line) => ({ ...line, status: "closed" })),
    );
    return { lines: lines.filter((line) => !settled.includes(line)), hasMore: has_more };
  });
