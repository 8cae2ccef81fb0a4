import { to } from "../address.ts";
import { ask } from "../api.ts";
import type { Found, SearchAnswer, Status } from "../api_types.ts";
import { subjectAddress } from "../ledger/subject_address.ts";

export interface Results {
  readonly found: readonly Found[];
  readonly hasMore?: boolean;
  /** The address of the one object that the query identifies. */
  readonly exact?: string | undefined;
}

export function addressOf({ kind, id, subject }: Found): string {
  return kind === "block" || kind === "record" ? to(kind, id) : subjectAddress(subject ?? `${kind}/${id}`);
}

/** The node searches only public objects, so ids of others are opened directly. */
const directId = /^((ct|or)-[0-9a-z]{6,26}|[a-z]{2}-[0-9a-z]{26})$/;

export async function search(query: string, pages: number, signal: AbortSignal): Promise<Results> {
  if (!query) return { found: [] };
  if (directId.test(query)) return { found: [], exact: subjectAddress(query) };
  const found = await blockNamed(query, signal);
  let next: string | undefined = `/v1/search?${new URLSearchParams({ q: query })}`;
  for (let page = 0; next && page < pages; page += 1) {
    const answer: SearchAnswer = await ask(next, { signal });
    found.push(...answer.found);
    next = answer.next;
  }
  const [only] = found.length === 1 ? found : [];
  const isExact =
    only && (only.kind === "block" || [only.id, only.certificate, only.voucher].includes(query));
  return { found, hasMore: Boolean(next), exact: isExact ? addressOf(only) : undefined };
}

async function blockNamed(query: string, signal: AbortSignal): Promise<Found[]> {
  const digits = /^(?:block|区块)? ?#?(\d[\d,]{0,15})$/i.exec(query.normalize("NFKC"))?.[1];
  if (!digits) return [];
  const height = BigInt(digits.replaceAll(",", ""));
  const { executed_height } = await ask<Status>("/v1/status", { signal });
  return height > BigInt(executed_height)
    ? []
    : [{ kind: "block", id: String(height), href: `/v1/blocks/${height}` }];
}
