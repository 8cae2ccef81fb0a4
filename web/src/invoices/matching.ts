// Matches invoice files to deliveries by the order number in each file's name.

export interface Invoiced {
  /** The whole id, of which an order number is the start. */
  readonly order: string;
  readonly milestone: number;
}

export type Mismatch = "noNumber" | "noOrder" | "severalOrders" | "severalMilestones" | "severalFiles";

/** An order number, and optionally a milestone: "or-7k2m9x" or "or-7k2m9x-2". */
const numbers = /(?<![a-z])(or-[0-9a-z]{6,})(?:-([1-9]\d{0,2})(?!\d))?/g;

function deliveryFor<Delivery extends Invoiced>(
  name: string,
  open: readonly Delivery[],
): Delivery | Mismatch {
  const found = name.normalize("NFKC").toLowerCase().matchAll(numbers);
  const [quoted, ...others] = new Map(Array.from(found, (match) => [match[0], match])).values();
  if (!quoted) return "noNumber";
  const [, number = "", milestone] = quoted;
  const ofOrder = open.filter(({ order }) => order.startsWith(number));
  if (others.length > 0 || new Set(ofOrder.map(({ order }) => order)).size > 1) return "severalOrders";
  const [first, second] = ofOrder.filter((one) => !milestone || one.milestone === Number(milestone));
  return second ? "severalMilestones" : (first ?? "noOrder");
}

/** Every file appears in exactly one of the lists. */
export function matchInvoices<Named extends { readonly name: string }, Delivery extends Invoiced>(
  files: readonly Named[],
  open: readonly Delivery[],
) {
  const matched: { file: Named; delivery: Delivery }[] = [];
  const unmatched: { file: Named; why: Mismatch }[] = [];
  for (const [found, [file, ...rest]] of Map.groupBy(files, ({ name }) => deliveryFor(name, open))) {
    if (!file) continue;
    if (typeof found !== "string" && rest.length === 0) matched.push({ file, delivery: found });
    else
      for (const one of [file, ...rest])
        unmatched.push({ file: one, why: typeof found === "string" ? found : "severalFiles" });
  }
  return { matched, unmatched };
}
