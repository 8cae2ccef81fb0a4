// The product that a visitor was looking at before joining. Its application keeps it, because joining can take days.
import { readAddress, to } from "../address.ts";

const item = "circula-chosen-listing";

export function rememberChosenListing(): void {
  const { page, path } = readAddress(readAddress(location.hash).query.get("next") ?? location.hash);
  if (page === "listing" && /^ls-\w{26}$/.test(path[0] ?? "")) localStorage.setItem(item, path[0] ?? "");
}

export const chosenListing = () => localStorage.getItem(item) ?? undefined;

/** The address of the application's listing, or else of this browser's. The home page if there is none. */
export function takeChosenListing(id = chosenListing()): string {
  localStorage.removeItem(item);
  return id ? to("listing", id) : to("");
}
