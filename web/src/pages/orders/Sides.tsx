import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { type Address, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Option } from "../../components/Form.tsx";
import type { TableProps } from "../../components/Table.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { words } from "../../deals/list_words.ts";
import type { Loaded } from "../../loaded.ts";
import { useList } from "../../loaded_list.ts";

interface Props<Side extends string, Row, Context> {
  readonly address: Address;
  /** The list of both sides. */
  readonly path: string;
  readonly context: Loaded<Context>;
  readonly split: (subjects: never[], context: Context) => Readonly<Record<Side, readonly Row[]>>;
  /** The label and the condition of the filter "only=current". */
  readonly current: readonly [string, (row: Row) => boolean];
  readonly children: (side: Side, table: Pick<TableProps<Row>, "rows" | "more">) => ComponentChildren;
}

/** Tabs for the buying and the selling side. By default, the longer list is open. Only whole lists are counted. */
export function Sides<Side extends keyof typeof words.en.sides, Row, Context>(
  props: Props<Side, Row, Context>,
) {
  const { address, path, context, split, children } = props;
  const [label, isCurrent] = props.current;
  const isFiltered = address.query.get("only") === "current";
  const list = useList<never>({ path, rowsOf: (subjects) => subjects });
  const lists = useMemo(() => {
    if (!list.value || context.value === undefined) return undefined;
    return Object.entries<readonly Row[]>(split([...list.value], context.value)).map(([side, all]) => ({
      side: side as Side,
      size: all.length,
      rows: isFiltered ? all.filter(isCurrent) : all,
    }));
  }, [list.value, context.value, isFiltered]);
  const tabs = (sides: NonNullable<typeof lists>) => {
    const open =
      sides.find(({ side }) => side === address.query.get("tab")) ??
      sides.reduce((a, b) => (b.size > a.size ? b : a));
    const href = (filters: boolean) =>
      to(address.page, { tab: open.side, ...(filters && { only: "current" }) });
    const title = (tab: Side) => {
      const rows = sides.find(({ side }) => side === tab)?.rows ?? [];
      return words().sides[tab] + (list.more ? "" : ` (${count(rows.length)})`);
    };
    return (
      <>
        <Tabs label={words().views} of={sides.map(({ side }) => side)} current={open.side} titles={title} />
        <Option checked={isFiltered} onChange={(filters) => location.replace(href(filters))}>
          {label}
        </Option>
        {children(open.side, { rows: open.rows, more: list.more })}
      </>
    );
  };
  return (
    <Answer of={context} isPart>
      {() => (
        <Answer of={{ ...list, value: lists }} isPart>
          {tabs}
        </Answer>
      )}
    </Answer>
  );
}
