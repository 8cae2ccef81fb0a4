// A case begins with whatever somebody has: a title, its certificate's number, or the digest of a file.

import { ask } from "../../api.ts";
import type { Found, SearchAnswer } from "../../api_types.ts";

const objectId = /^(as|pd)-/;
export const fileDigest = /^[0-9a-f]{64}$/;

export type Match = Pick<Found, "id" | "status">;

/** The titles that it may mean; several only for words, and for a digest that several titles cover. */
export async function titlesFor(what: string, signal: AbortSignal): Promise<readonly Match[]> {
  if (objectId.test(what)) return [{ id: what }];
  const { found } = await ask<SearchAnswer>(
    `/v1/search?${new URLSearchParams({ q: what, kind: "asset,product" })}`,
    { signal },
  );
  const titles = found.filter(({ kind }) => kind === "asset" || kind === "product");
  const named = titles.find((title) => isWhole(title, what));
  return named ? [named] : titles;
}

const isWhole = ({ certificate, voucher }: Found, what: string) => [certificate, voucher].includes(what);
