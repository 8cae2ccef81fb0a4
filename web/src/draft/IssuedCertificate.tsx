import type { LedgerRecord, Shape } from "circula";
import { to } from "../address.ts";
import { titleSubject } from "../ledger/names.ts";
import { readSubject } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { bodyOf } from "./requests.ts";
import { words } from "./words.ts";

/** The number that the ledger assigned, if an accepted record issued a certificate. */
export function IssuedCertificate({ record }: { record: LedgerRecord }) {
  const title = (bodyOf({ record }, "TitleDecision")?.issue ?? bodyOf({ record }, "Certify"))?.issue?.subject;
  const number = useLoaded(
    async (signal) => (title ? readSubject<Shape<"AssetState">>(titleSubject(title), signal) : undefined),
    [title],
  ).value?.fields.certificate;
  return number ? <a href={to("certificate", number)}>{words().certificate(number)}</a> : null;
}
