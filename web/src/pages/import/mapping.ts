// Which column of a file supplies each field.
import {
  type Column,
  checkVisible,
  headingAt,
  Layout,
  orRefusal,
  roleCandidates,
  type Sheet,
} from "circula/internal";
import { Refusal } from "circula/tables";
import { columnNamed, columnsOf, type Kind } from "./definition.ts";
import { bookingRoles } from "./deposit_selection.ts";
import { matchColumns, statementColumns } from "./source.ts";

export interface Mapping {
  /** By column name or booking role: the position of its heading. It is undefined if the user ignores the column. */
  readonly positions: Readonly<Record<string, number | undefined>>;
  /** By column name: the value for its empty cells. */
  readonly defaults: Readonly<Record<string, string>>;
}

/** The position of a column that the user has to choose, because it is ambiguous or hidden. */
export const undecided = -1;

export function suggestedMapping(kind: Kind, sheet: Sheet, namesAsCodes = false): Mapping {
  const headings = sheet.headings.cells.map(({ text }) => text);
  const visible = headings.map((text, at) => (sheet.hiddenColumns?.has(at) ? "" : text));
  const amount = columnsOf(kind).find(({ type }) => type === "amount")?.name ?? "";
  const positions: Record<string, number> = {};
  // A hidden column is used only if no visible one matches.
  const own = new Map([...matchColumns(kind, headings), ...matchColumns(kind, visible)]);
  for (const [name, [at = undecided, rival]] of own)
    positions[name] =
      rival !== undefined || (name === amount && sheet.hiddenColumns?.has(at)) ? undecided : at;
  const suggest = (layout: Layout, role: string, find: () => void) => {
    const index = orRefusal(find) instanceof Refusal ? undecided : layout.columns.get(role)?.index;
    if (index === undefined) delete positions[role];
    else positions[role] = index;
  };
  const assign = (layout: Layout, role: string, columns: Column[]) =>
    suggest(layout, role, () => layout.assign(sheet, new Map([[role, columns]]), {}));
  for (const [role, columns] of statementColumns(kind, sheet.headings, (one) => own.get(one)?.length === 1))
    assign(new Layout(), role, columns);
  const { name, code = name } = positions;
  if (namesAsCodes && code !== undefined) Object.assign(positions, { code });
  const amounts = positions[amount];
  if (amounts === undefined) return { positions, defaults: {} };

  const layout = importLayout(sheet, { positions, defaults: {} });
  const roles: readonly string[] = ["currency", ...(kind === "deposits" ? bookingRoles : [])];
  for (const [role, columns] of roleCandidates(sheet.headings, {})) {
    if (roles.includes(role) && !(role in positions)) assign(layout, role, columns);
  }
  const currency = columnNamed(kind, "currency")?.default ?? "";
  const { currency: found } = positions;
  if (found !== undecided)
    suggest(layout, "currency", () => layout.pairCurrency(sheet, amounts, currency, {}));
  return { positions, defaults: {} };
}

export function importLayout(sheet: Sheet, { positions }: Mapping): Layout {
  const layout = new Layout();
  for (const [name, index = undecided] of Object.entries(positions)) {
    if (index === undecided) continue;
    layout.columns.set(name, { index, heading: headingAt(sheet.headings, index) });
    checkVisible(sheet, index, false, false);
  }
  return layout;
}
