// The seller's applications that can advance. They are partly saved in this browser, so no server knows these tasks.
import { to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { imported } from "../components/lazy.tsx";
import { memberLinks } from "../navigation.ts";
import { type Task, toTask } from "./task.ts";

/** The last stage also signs a waiting compliance report. */
export async function loadSales(who: Who, signal: AbortSignal): Promise<Task[]> {
  if (!memberLinks(who).includes("products")) return [];
  const { loadDue } = await imported(import("../selling/load_portfolio.ts"));
  return (await loadDue(who.oid, signal)).map(({ title: { id, fields }, stage, report }) => {
    const next = {
      action: stage === "product" || stage === "assessment" ? `sell_${stage}` : "sell_listing",
      actors: [who.oid],
      optional: false,
      overdue: false,
      waiting: [],
      meanwhile: "no_sales",
      since: "",
      since_ms: `${fields.notice_ends_s}000`,
    };
    return {
      ...toTask({ subject: "", kind: "", id, fields: {}, tasks: [next] }, next, who.oid),
      href: to("sell", id),
      title: id,
      includes: stage === "listing" ? report?.id : undefined,
    };
  });
}
