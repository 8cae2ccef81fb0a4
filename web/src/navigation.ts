// The menu of each role. An organisation of several kinds gets the pages of all of them.
import {
  Building2,
  Database,
  Handshake,
  House,
  Landmark,
  ListTodo,
  ShoppingBag,
  Store,
  Wallet,
} from "lucide-preact";
import type { Who } from "./api_types.ts";

const publicLinks = ["catalogue", "certificate", "market"] as const;
/** In every footer, and in the menu of institutions. */
export const ledgerLinks = ["activity", "nodes"] as const;

/** The top level of the menu. Each section opens at the first of its pages that the reader has. */
export const sections = [
  { name: "overview", icon: House, links: ["overview"] },
  { name: "tasks", icon: ListTodo, links: ["tasks"] },
  { name: "purchases", icon: ShoppingBag, links: ["purchases"] },
  {
    name: "assets",
    icon: Database,
    links: ["data", "products", "assessments", "titles", "pledges", "asset-report"],
  },
  {
    name: "trade",
    icon: Handshake,
    links: ["desk", "orders", "purchases", "listings", "licences", "disputes"],
  },
  {
    name: "finance",
    icon: Wallet,
    links: ["month", "income", "statements", "balance", "settlements", "deposits", "payouts", "clearing"],
  },
  { name: "government", icon: Landmark, links: ["sharing", "operations"] },
  {
    name: "administration",
    icon: Building2,
    links: [
      "case",
      "regulatory-orders",
      "members",
      "applications",
      "organisations",
      "records",
      "security",
      "import",
    ],
  },
  { name: "marketplace", icon: Store, links: [...publicLinks, ...ledgerLinks] },
] as const;

export type Link = (typeof sections)[number]["links"][number];

const payee: Link[] = ["income", "statements", "balance", "payouts"];
const seller: Link[] = [
  ...payee,
  "purchases",
  "data",
  "products",
  "security",
  "assessments",
  "asset-report",
  "listings",
  "orders",
  "licences",
  "disputes",
  "pledges",
];
const supervisor: Link[] = [
  "case",
  "sharing",
  "operations",
  "organisations",
  "titles",
  "pledges",
  "regulatory-orders",
  "security",
];

const linksByKind: Readonly<Record<string, readonly Link[]>> = {
  exchange: [
    "desk",
    "month",
    "members",
    "applications",
    "listings",
    "settlements",
    "disputes",
    "deposits",
    "payouts",
    "clearing",
    "income",
    "security",
  ],
  registrar: ["titles", "pledges", "records"],
  bank: ["month", "deposits", "payouts", "clearing", "pledges", "records"],
  regulator: supervisor,
  auditor: supervisor,
  arbitrator: ["disputes", "records"],
  provider: seller,
  merchant: [...seller, "operations"],
  department: [...seller, "sharing", "operations", "records"],
  buyer: ["purchases", "orders", "disputes", "balance", "payouts", "security"],
  assessor: [...payee, "assessments", "records"],
  broker: payee,
  tax_authority: ["sharing"],
  node_operator: ["records"],
};

export function memberLinks(who: Who): Link[] {
  const own: Link[] = ["tasks", "import", ...who.kinds.flatMap((kind) => linksByKind[kind] ?? [])];
  return own.some((link) => link === homeOf(who)) ? own : ["overview", ...own];
}

/** A section with one page takes that page's name. A visitor's menu is the public pages. */
export function menuOf(who: Who | undefined) {
  if (!who) return publicLinks.map((link) => ({ name: link, icon: undefined, first: link, links: [link] }));
  const isCustomer = who.kinds.every((kind) => ["buyer", "provider", "broker"].includes(kind));
  const own: Link[] = [...memberLinks(who), ...publicLinks, ...(isCustomer ? [] : ledgerLinks)];
  return sections.flatMap(({ name, icon, links: all }) => {
    // A customer's purchases have a section of their own. An institution's are under Trade.
    const isHere = (link: Link) => link !== "purchases" || isCustomer === (name === "purchases");
    const links: Link[] = all.filter((link) => own.includes(link) && isHere(link));
    const [first] = links;
    if (!first) return [];
    const title = first === "case" ? ("supervision" as const) : name;
    return { name: links.length === 1 ? first : title, icon, first, links };
  });
}

const homes: readonly (readonly [route: string, ...kinds: string[]])[] = [
  ["regulator-home", "regulator", "auditor"],
  ["exchange-home", "exchange"],
  ["vendor-home", "provider", "merchant", "broker"],
  ["buyer-home", "buyer"],
  ["assessments", "assessor"],
];

/** The route that "#/" shows. Other institutions start at their queue. */
export function homeOf(who: Who | undefined): string {
  if (!who) return "front";
  return homes.find(([, ...kinds]) => who.kinds.some((kind) => kinds.includes(kind)))?.[0] ?? "tasks";
}

const parents: Readonly<Record<string, Link>> = {
  account: "balance",
  block: "activity",
  cycle: "clearing",
  deal: "orders",
  draft: "tasks",
  entry: "catalogue",
  freeze: "regulatory-orders",
  inbox: "tasks",
  listing: "catalogue",
  operation: "operations",
  organisation: "organisations",
  "bank-account": "payouts",
  payout: "payouts",
  pledge: "pledges",
  record: "activity",
  share: "sharing",
  title: "titles",
};

/** The menu entry that is highlighted on a route. */
export const linkOf = (route: string) => parents[route] ?? route;
