import type { ComponentType } from "preact";
import type { PageProps } from "../address.ts";

type Page = () => Promise<{ default: ComponentType<PageProps> }>;

/** The first part of an address, and the page that it opens. Each is loaded when somebody goes there. */
export const pages: Readonly<Record<string, Page>> = {
  account: () => import("../pages/account/Account.tsx"),
  balance: () => import("../pages/balance/Balance.tsx"),
  "buyer-home": () => import("../pages/orders/BuyerHome.tsx"),
  case: () => import("../pages/case/Case.tsx"),
  catalogue: () => import("../pages/catalogue/Catalogue.tsx"),
  certificate: () => import("../pages/certificate/Certificate.tsx"),
  deal: () => import("../pages/deal/Deal.tsx"),
  design: () => import("../pages/design/Design.tsx"),
  draft: () => import("../pages/inbox/DraftFile.tsx"),
  "exchange-home": () => import("../pages/month/ExchangeHome.tsx"),
  find: () => import("../pages/find/Find.tsx"),
  freeze: () => import("../pages/regulatory-orders/Freeze.tsx"),
  inbox: () => import("../pages/inbox/Inbox.tsx"),
  income: () => import("../pages/income/Income.tsx"),
  licences: () => import("../pages/orders/Licences.tsx"),
  listing: () => import("../pages/listing/Listing.tsx"),
  market: () => import("../pages/market/Market.tsx"),
  members: () => import("../pages/organisation/Members.tsx"),
  month: () => import("../pages/month/Month.tsx"),
  nodes: () => import("../pages/nodes/Nodes.tsx"),
  orders: () => import("../pages/orders/Orders.tsx"),
  organisation: () => import("../pages/organisation/Organisation.tsx"),
  organisations: () => import("../pages/organisation/Directory.tsx"),
  payout: () => import("../pages/payout/Payout.tsx"),
  "regulator-home": () => import("../pages/regulator-home/RegulatorHome.tsx"),
  "regulatory-orders": () => import("../pages/regulatory-orders/RegulatoryOrders.tsx"),
  sale: () => import("../pages/sale/Sale.tsx"),
  sell: () => import("../pages/sell/Sell.tsx"),
  settings: () => import("../pages/settings/Settings.tsx"),
  settlements: () => import("../pages/month/Settlements.tsx"),
  "sign-in": () => import("../pages/sign-in/SignIn.tsx"),
  statements: () => import("../pages/income/Statements.tsx"),
  tasks: () => import("../pages/tasks/Tasks.tsx"),
  title: () => import("../pages/title/Title.tsx"),
  titles: () => import("../pages/title/Titles.tsx"),
  "vendor-home": () => import("../pages/income/VendorHome.tsx"),
};
