// The product that a visitor was looking at before joining, which can take days.
import { readAddress, to } from "../address.ts";

const item = "circula-chosen-listing";

export function rememberChosenListing(): void {
  const { page, path } = readAddress(readAddress(location.hash).query.get("next") ?? location.hash);
  if (page === "listing" && path[0]) localStorage.setItem(item, path[0]);
}

/** The home page if there is none. */
export function takeChosenListing(): string {
  const id = localStorage.getItem(item);
  localStorage.removeItem(item);
  return id ? to("listing", id) : to("");
}
