// Addresses within the pages: "#/title/as-7k2m?at=2026-05-01" is the page "title" with the path ["as-7k2m"].

import { useEffect, useState } from "preact/hooks";
import type { Who } from "./api_types.ts";
import { orUndefined } from "./or_undefined.ts";

export interface Address {
  readonly page: string;
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

export interface PageProps extends Address {
  /** Who is signed in. */
  readonly who: Who | undefined;
}

export function readAddress(hash: string): Address {
  const [way = "", query = ""] = hash.replace(/^#?\/?/, "").split(/\?(.*)/s, 2);
  const [page = "", ...path] = way.split("/").map(decoded);
  return { page, path: path.filter(Boolean), query: new URLSearchParams(query) };
}

/** For `href`: `to("title", id)`, `to("income", "2026-11", { currency: "CNY" })`. */
export function to(page: string, ...rest: (string | Record<string, string>)[]): string {
  const last = rest.at(-1);
  const query = typeof last === "object" ? last : undefined;
  const path = rest.filter((part) => typeof part === "string").map(encodeURIComponent);
  return `#/${[page, ...path].join("/")}${query ? `?${new URLSearchParams(query)}` : ""}`;
}

/** The sign-in page, which then returns to the current one. */
export function signInLink(): string {
  const { page } = readAddress(location.hash);
  return page === "" || page === "sign-in" ? to("sign-in") : to("sign-in", { next: location.hash });
}

export function useAddress(): Address {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = () => setHash(location.hash);
    addEventListener("hashchange", follow);
    follow(); // the address may have changed since the first render
    return () => removeEventListener("hashchange", follow);
  }, []);
  return readAddress(hash);
}

function decoded(part: string): string {
  return orUndefined(() => decodeURIComponent(part)) ?? part;
}
