// A recipient's requests for the revisions of a folder.
import { askText, type LedgerNode } from "../client/node.ts";
import { equalBytes } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { connectorOrigin } from "../values/connector_origin.ts";
import { parseObjectId } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { type ConnectorClient, type DataFolder, requestSeconds } from "./client.ts";
import { type ListedFile, parseSums, textDigest } from "./folder_list.ts";
import { atConnector } from "./request.ts";
import { proveSoldFolder, type SoldFolder } from "./sold_folder.ts";
import { publisherOf, readStatement, type Statement } from "./statement.ts";
import { signToken, tokenLifetimes } from "./token.ts";

export interface Revision {
  readonly n: number;
  /** The time of publication, as the seller claims it. */
  readonly timeS: number;
  readonly files: readonly ListedFile[];
  readonly bytes: number;
  /** A delivery on the ledger commits to it. Otherwise only the seller's signature does. */
  readonly isRecorded: boolean;
}

const disproved = (n: number, fault: string) =>
  new LedgerError("E_PROOF", `revision ${n} ${fault}; do not use its files, and tell the seller`);

function isSold({ sub, version }: Statement, sold: SoldFolder, subject: string): boolean {
  const id = orUndefined(() => parseObjectId(sub).id);
  const isTitle = id !== undefined && equalBytes(id, sold.title) && (sold.version ?? version) === version;
  return isTitle || sub === subject;
}

/**
 * The files of revision `n`, once proofs show that the seller signed their list for this deal. Requires a party's
 * session. Throws E_PROOF otherwise, or if a later statement contradicts it.
 */
export async function fetchRevision(
  node: LedgerNode,
  policy: string,
  client: ConnectorClient,
  { newest, revisions }: DataFolder,
  n = revisions[0]?.n ?? newest,
): Promise<Revision> {
  const token = await signToken(client, "access", requestSeconds);
  const read = (path: string) => atConnector(client, token, (at) => askText(at, `/v1/folders/${path}`));
  const statementOf = async (at: number) => readStatement(await read(`${at}/.revision`), client.chainId);
  const [sold, statement, sums] = await Promise.all([
    proveSoldFolder(node, policy, client.subject),
    statementOf(n),
    read(`${n}/.sha256sums`),
  ]);
  // A host records deliveries itself, so even a recorded statement must have the seller's signature.
  if ((await publisherOf(node, policy, statement.key)) !== sold.seller)
    throw disproved(n, "is not signed by the seller");
  if (statement.n !== n || !isSold(statement, sold, client.subject))
    throw disproved(n, "has the statement of other data");
  if (textDigest(sums) !== statement.sums) throw disproved(n, "has a list that differs from its statement");

  let last = statement;
  for (let at = n + 1; at <= newest && sold.recorded.length && !sold.recorded.includes(last.digest); at++) {
    const next = await statementOf(at);
    if (next.previous !== last.digest) throw disproved(at, "does not continue the one before it");
    last = next;
  }
  const { iat: timeS, bytes } = statement;
  return { n, timeS, files: parseSums(sums), bytes, isRecorded: sold.recorded.includes(last.digest) };
}

/** A URL that contains its token: of a file, or by default of the listing. It opens every revision for 24 hours. */
export async function folderLink(client: ConnectorClient, n: number | "latest", path = ""): Promise<string> {
  const token = await signToken(client, "link", tokenLifetimes.link);
  const encoded = path.split("/").map(encodeURIComponent).join("/");
  return `${connectorOrigin(client.url)}/v1/folder-links/${token}/${n}/${encoded}`;
}
