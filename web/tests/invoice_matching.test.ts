import { expect, test } from "vitest";
import { matchInvoices } from "../src/invoices/matching.ts";

const open = [
  { order: "or-7k2m9xaaaa", milestone: 1 },
  { order: "or-twnxxx0000", milestone: 1 },
  { order: "or-twnxxx1111", milestone: 1 },
  { order: "or-mnthxx0000", milestone: 2 },
  { order: "or-mnthxx0000", milestone: 3 },
];

function results(...names: string[]) {
  const { matched, unmatched } = matchInvoices(
    names.map((name) => ({ name })),
    open,
  );
  return [...matched.map(({ delivery }) => open.indexOf(delivery)), ...unmatched.map(({ why }) => why)];
}

test.each([
  ["or-7k2m9x.pdf", 0],
  ["dzfp_2644_ＯＲ－7K2M9X_海港.ofd", 0],
  ["or-7k2m9x-20260601 or-7k2m9x.pdf", 0],
  ["or-twnxxx1.pdf", 2],
  ["or-mnthxx-3.pdf", 4],
  ["invoice.pdf", "noNumber"],
  ["vendor-7k2m9x.pdf", "noNumber"],
  ["or-7k2m9.pdf", "noNumber"],
  ["or-7k2m9xb.pdf", "noOrder"],
  ["or-7k2m9x-2.pdf", "noOrder"],
  ["or-twnxxx.pdf", "severalOrders"],
  ["or-7k2m9x or-zzzzzz.pdf", "severalOrders"],
  ["or-mnthxx.pdf", "severalMilestones"],
  ["or-mnthxx-03.pdf", "severalMilestones"],
])("%s gives %s", (name, result) => expect(results(name)).toEqual([result]));

test("neither of two files for one delivery is chosen", () =>
  expect(results("or-7k2m9x.pdf", "or-mnthxx-2.pdf", "or-7k2m9x-1.xml")).toEqual([
    3,
    "severalFiles",
    "severalFiles",
  ]));
