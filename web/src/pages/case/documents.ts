// The documents of a case, and the archive that contains them beside its proofs.
import { zipSync } from "fflate";
import { ApiProblem } from "../../api.ts";
import { documentsOf, type Listed } from "../../documents/list.ts";
import { download } from "../../documents/transfer.ts";
import { csvText } from "../../download.ts";
import { itemsMax, loadEach } from "../../ledger/load_each.ts";
import { relatedTo } from "../../ledger/queries.ts";
import type { CaseRecord } from "./load.ts";

const relatedKinds = ["product", "listing", "attestation", "filing", "title_request", "pledge"];

export async function loadDocuments(record: CaseRecord, signal: AbortSignal) {
  const titles = [
    ...record.titles.map(({ register }) => register.registered.subject),
    ...record.made.map(({ history }) => history.subject),
  ];
  const related = [
    ...(await loadEach(titles, (subject) => relatedTo(subject, relatedKinds, signal))),
    ...(await loadEach(record.deals, ({ subject }) => relatedTo(subject, ["dispute"], signal))),
  ].flat();
  const groups = [
    titles,
    record.titles.flatMap(({ story: { id, certificate } }) => [
      `title/${id}`,
      ...(certificate ? [`certificate/${certificate.number}`] : []),
    ]),
    ...[
      related,
      record.deals,
      record.orders,
      record.orders.flatMap(({ recall }) => recall ?? []),
      record.seizures,
      [...record.objections, ...record.money.sales].map(({ history }) => history),
    ].map((group) => group.map(({ subject }) => subject)),
  ];
  const documents: Listed[] = [];
  const seen = new Set<string>();
  for (const group of groups) {
    const subjects = group.filter((subject) => !seen.has(subject) && seen.add(subject));
    documents.push(...(await loadEach(subjects, (subject) => documentsOf(subject, signal))).flat());
  }
  return { documents, isTruncated: groups.some(({ length }) => length > itemsMax) };
}

/** documents.csv lists every document. It has no path for one that is not stored, or fails its check. */
export async function archiveOf(proofs: File, documents: readonly Listed[]) {
  const files: Record<string, Uint8Array> = { [proofs.name]: new Uint8Array(await proofs.arrayBuffer()) };
  const paths = new Map<string, string>();
  const rows = [["subject", "field", "digest", "salt", "status", "path"]];
  let failed = 0;
  for (const { document, subject, ...access } of documents) {
    const { digest, field = "", salt = "" } = document;
    let status: string = document.status;
    try {
      if (status === "stored" && !paths.has(digest)) {
        const file = await download(document, access);
        const path = `documents/${digest}/${file.name}`;
        files[path] = new Uint8Array(await file.arrayBuffer());
        paths.set(digest, path);
      }
    } catch (fault) {
      if (!(fault instanceof ApiProblem)) throw fault;
      status = fault.problem.code === "MISMATCH" ? "mismatch" : "unavailable";
      failed += 1;
    }
    rows.push([subject, field, digest, salt, status, paths.get(digest) ?? ""]);
  }
  files["documents.csv"] = new TextEncoder().encode(csvText(rows));
  return { bytes: zipSync(files, { level: 0 }), failed };
}
