import { translator } from "./messages.ts";

const catalogues = import.meta.glob<Record<string, string>>(
  "../../../cli/locale/zh/ledger{,-agreements,-approvals,-assets,-decisions,-market,-members,-money,-revenue,-state,-trade,-values}.json",
  { eager: true, import: "default" },
);

export const translate = translator(...Object.values(catalogues));
