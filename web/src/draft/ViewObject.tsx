import { type LedgerRecord, type Shape, toHex } from "circula";
import { toView } from "circula/internal";
import { to } from "../address.ts";
import { ask } from "../api.ts";
import { Button } from "../components/Button.tsx";
import { subjectKindLabel } from "../ledger/labels/labels.ts";
import { subjectFields } from "../ledger/queries.ts";
import { subjectAddress, subjectKey } from "../ledger/subject_address.ts";
import { useLoaded } from "../loaded.ts";
import { createdBy } from "./created.ts";
import { words } from "./words.ts";

/** The key of the object that the record created, else of the first that it names, else of the first that it changed. */
async function objectOf(record: LedgerRecord, signal: AbortSignal): Promise<string | null> {
  // A record that is still collecting signatures has no effects yet.
  const stored = await ask<Shape<"Record">>(`/v1/records/${toHex(record.id)}`, { signal }).catch(
    () => undefined,
  );
  const changed = (stored?.effects ?? [])
    .flatMap((effect) => ("subject" in effect ? effect.subject : []))
    .filter((key) => !/^(approval\w*|replay|unique|serial)\//.test(key));
  const own = changed.filter((key) => key.endsWith(`/${toHex(createdBy(record))}`));
  // A contract's licence has the same id, but the deal's page has the download.
  const created = own.find((key) => key.startsWith("contract/")) ?? own[0];
  const { bodyType, body } = record;
  const view = bodyType && body ? JSON.stringify(toView(bodyType, body)) : "";
  const [, named] =
    /":"([a-z]{2}-[0-9a-z]{26})"/.exec(view) ?? /"(?:oid|organisation)":"(\w+)"/.exec(view) ?? [];
  // A field that can name an asset or a product has no kind of its own.
  const product = named?.startsWith("as-") && `product/pd${named.slice(2)}`;
  if (!created && product && (await subjectFields(product, signal))) return product;
  return created ?? (named && subjectKey(named)) ?? changed[0] ?? null;
}

/** Leads to the page of the object that a record concerns. */
export function ViewObject({ record, kind }: { record: LedgerRecord; kind?: "primary" | undefined }) {
  const say = words();
  const { value: key } = useLoaded((signal) => objectOf(record, signal), [toHex(record.id)]);
  if (key === undefined) return null;
  const href = key ? subjectAddress(key) : to("tasks");
  const label = key ? say.view(subjectKindLabel(key.split("/")[0] ?? "")) : say.toDo;
  return (
    <Button kind={kind} href={href}>
      {href.startsWith("#/deal/") ? say.viewDeal : label}
    </Button>
  );
}
