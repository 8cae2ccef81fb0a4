import type { ComponentType } from "preact";
import type { PageProps } from "../address.ts";

type Page = () => Promise<{ default: ComponentType<PageProps> }>;

/** The first part of an address, and the page that it opens. Each is loaded when somebody goes there. */
export const pages: Readonly<Record<string, Page>> = {
  "": () => import("../pages/home/Home.tsx"),
  account: () => import("../pages/account/Account.tsx"),
  case: () => import("../pages/case/Case.tsx"),
  certificate: () => import("../pages/certificate/Certificate.tsx"),
  deal: () => import("../pages/deal/Deal.tsx"),
  draft: () => import("../pages/draft/DraftPage.tsx"),
  find: () => import("../pages/find/Find.tsx"),
  income: () => import("../pages/income/Income.tsx"),
  listing: () => import("../pages/listing/Listing.tsx"),
  market: () => import("../pages/market/Market.tsx"),
  month: () => import("../pages/month/Month.tsx"),
  nodes: () => import("../pages/nodes/Nodes.tsx"),
  // What the first address shows to whoever is signed in.
  overview: () => import("../pages/home/Overview.tsx"),
  organisation: () => import("../pages/organisation/Organisation.tsx"),
  payout: () => import("../pages/payout/Payout.tsx"),
  sale: () => import("../pages/sale/Sale.tsx"),
  sell: () => import("../pages/sell/Sell.tsx"),
  "sign-in": () => import("../pages/sign-in/SignIn.tsx"),
  tasks: () => import("../pages/tasks/Tasks.tsx"),
  title: () => import("../pages/title/Title.tsx"),
};
