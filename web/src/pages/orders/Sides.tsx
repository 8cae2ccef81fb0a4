import type { ComponentChildren } from "preact";
import { type Address, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Option } from "../../components/Form.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { words } from "./words.ts";

interface Props<Side extends string, Row> {
  readonly address: Address;
  readonly lists: Readonly<Record<Side, readonly Row[]>>;
  /** The label and the condition of the filter "only=current". */
  readonly current: readonly [string, (row: Row) => boolean];
  readonly children: (side: Side, rows: readonly Row[]) => ComponentChildren;
}

/** Tabs for the buying and the selling side. By default, the longer list is open. */
export function Sides<Side extends keyof typeof words.en.sides, Row>(props: Props<Side, Row>) {
  const { address, lists, children } = props;
  const [label, isCurrent] = props.current;
  const isFiltered = address.query.get("only") === "current";
  const rowsOf = (side: Side) => lists[side].filter((row) => !isFiltered || isCurrent(row));
  const href = (filters: boolean) => to(address.page, { tab: open, ...(filters && { only: "current" }) });
  const sides = Object.keys(lists) as Side[];
  const open =
    sides.find((side) => side === address.query.get("tab")) ??
    sides.reduce((a, b) => (lists[b].length > lists[a].length ? b : a));
  const title = (tab: Side) => `${words().sides[tab]} (${count(rowsOf(tab).length)})`;
  return (
    <>
      <Tabs label={words().views} of={sides} current={open} titles={title} />
      <Option checked={isFiltered} onChange={(filters) => location.replace(href(filters))}>
        {label}
      </Option>
      {children(open, rowsOf(open))}
    </>
  );
}
