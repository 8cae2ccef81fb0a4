/** Contracts whose data the page fetches by itself, once. It is not in the address, so that no link can start that. */
export const justBought = new Set<string>();
