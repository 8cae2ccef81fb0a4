import type { ComponentChildren } from "preact";
import { type Address, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Tabs } from "../../components/Tabs.tsx";
import { words } from "./words.ts";

interface Props<Side extends string> {
  readonly address: Address;
  readonly lists: Readonly<Record<Side, readonly unknown[]>>;
  readonly children: (side: Side) => ComponentChildren;
}

/** Tabs for the buying and the selling side. By default, the longer list is open. */
export function Sides<Side extends keyof typeof words.en.sides>({ address, lists, children }: Props<Side>) {
  const sides = Object.keys(lists) as Side[];
  const current =
    sides.find((side) => side === address.query.get("tab")) ??
    sides.reduce((a, b) => (lists[b].length > lists[a].length ? b : a));
  const tabs = sides.map((tab) => ({
    title: `${words().sides[tab]} (${count(lists[tab].length)})`,
    href: to(address.page, { tab }),
    isCurrent: tab === current,
  }));
  return (
    <>
      <Tabs label={words().views} tabs={tabs} />
      {children(current)}
    </>
  );
}
