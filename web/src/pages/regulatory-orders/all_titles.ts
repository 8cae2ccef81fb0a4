// Extends a freeze to the other titles to the same data.
import type { Shape } from "circula";
import { anyDocument, type NewRecord } from "../../draft/new_record.ts";
import { subjectFields } from "../../ledger/queries.ts";

/** The data's key, if it has other titles and the regulator may freeze them all. */
export async function sharedData(title: string, by: string, signal: AbortSignal) {
  const state = await subjectFields<Shape<"TitleState">>(`title/${title}`, signal);
  const data = state?.grouped || state?.data;
  const listed = data ? await subjectFields<Shape<"DataState">>(`data/${data}`, signal) : undefined;
  if (!data || !listed?.assets?.some((other) => other !== title)) return undefined;
  const freeze = { data, reason: "trial", document: anyDocument };
  const { rehearse } = await import("../../actions/offers.ts");
  const { forecast } = await rehearse(by, [{ body: "RegOrder", fields: { freeze } }], signal);
  return forecast.every(({ code }) => code === "E_OK") ? data : undefined;
}

export function namingData(record: NewRecord, data: string): NewRecord {
  const { subject: _, ...freeze } = (record.fields as Shape<"RegOrder">).freeze ?? {};
  return { ...record, body: "RegOrder", fields: { freeze: { ...freeze, data } } };
}
