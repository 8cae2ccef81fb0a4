// A person's answers about the columns of a bank's file that no import reads (docs/reference/tables.md#bank-layouts).

export interface BankLayout {
  /** The answers apply to a file that has all of them. */
  readonly headings: readonly string[];
  /** By heading and value: whether such a row is a deposit. A column without values does not matter. */
  readonly answers: ReadonlyMap<string, ReadonlyMap<string, boolean>>;
}

export interface LayoutQuestion {
  readonly heading: string;
  /** Only those without an answer. A subtotal reads "0000" ×2 = 1500.00 CNY. */
  readonly groups: readonly { readonly value: string; readonly subtotal: string }[];
}

export interface LayoutReview {
  /** The saved answers. Without a question, also those that the other columns of this file imply. */
  readonly layout: BankLayout;
  /** The first that is open. */
  readonly question?: LayoutQuestion | undefined;
}

export const closestLayout = (saved: readonly BankLayout[], headings: readonly string[]) =>
  saved
    .filter((one) => one.headings.every((heading) => headings.includes(heading)))
    .sort((a, b) => a.headings.length - b.headings.length)
    .at(-1);

export const withLayout = (saved: readonly BankLayout[], layout: BankLayout): BankLayout[] => [
  ...saved.filter(({ headings }) => JSON.stringify(headings) !== JSON.stringify(layout.headings)),
  layout,
];

type StoredLayout = { headings: string[]; answers: [string, [string, boolean][]][] };

const item = (oid: string) => `circula-bank-layouts ${oid}`;

export function savedLayouts(oid: string): BankLayout[] {
  const stored: StoredLayout[] = JSON.parse(localStorage.getItem(item(oid)) ?? "[]");
  return stored.map(({ headings, answers }) => ({
    headings,
    answers: new Map(answers.map(([heading, values]) => [heading, new Map(values)])),
  }));
}

export function saveLayouts(oid: string, layouts: readonly BankLayout[]): void {
  localStorage.setItem(
    item(oid),
    JSON.stringify(layouts, (_, value) => (value instanceof Map ? [...value] : value)),
  );
}
