// Requests to a connector. Each one signs its own short-lived token.
import { nowSeconds } from "../client/jwt.ts";
import { ask, type LedgerNode, type Question } from "../client/node.ts";
import { connectorOrigin } from "../values/connector_origin.ts";
import { LedgerError } from "../values/problem.ts";
import { atConnector, noConnector } from "./request.ts";
import { isCount } from "./statement.ts";
import { type Recipient, signToken, tokenLifetimes } from "./token.ts";

export interface ConnectorClient extends Recipient, Pick<LedgerNode, "signal"> {
  /** From findConnector(), or from the user. */
  readonly url: string;
}

export interface DataFile {
  /** 0 without a contract. */
  readonly milestone: number;
  /** Chosen by the provider: do not use it as a path without checking it. */
  readonly name: string;
  readonly size_bytes: string;
  /** In hex: the file's SHA-256, or its HMAC-SHA-256 with `salt` as the key. */
  readonly digest: string;
  readonly salt?: string;
}

export interface DataFolder {
  /** The id for which it is published. */
  readonly for: string;
  readonly version: number;
  /** The range of revisions that the token may read. */
  readonly first: number;
  readonly newest: number;
  /** The newest 100 that are not pruned, newest first. */
  readonly revisions: readonly {
    readonly n: number;
    readonly time_s: string;
    readonly files: number;
    readonly size_bytes: string;
  }[];
  /** Those that the provider has withdrawn. Delete your copies. */
  readonly withdrawn?: readonly number[];
}

/** As reported by the connector, unverified. */
export interface DataAccess {
  readonly subject: string;
  readonly files: readonly DataFile[];
  readonly folder?: DataFolder;
  /** Only a metered API has `remaining_calls`. */
  readonly api?: { readonly url: string; readonly remaining_calls?: string };
}

/** Long enough for a clock that is a few minutes behind the connector's. */
export const requestSeconds = tokenLifetimes.revoke;

const matches = (value: unknown, pattern: RegExp) => typeof value === "string" && pattern.test(value);
const decimal = /^\d{1,20}$/;
const hash = /^[0-9a-f]{64}$/;

const isFile = (file: Partial<DataFile> | null) =>
  Number.isInteger(file?.milestone) &&
  matches(file?.name, /^\P{Cs}+$/u) &&
  matches(file?.size_bytes, decimal) &&
  matches(file?.digest, hash) &&
  (file?.salt === undefined || matches(file.salt, hash));

const isApi = ({ url, remaining_calls = "0" }: NonNullable<DataAccess["api"]>) =>
  matches(url, /^https?:\/\//) && URL.canParse(url) && matches(remaining_calls, decimal);

export const isRevision = (revision: Partial<DataFolder["revisions"][number]> | null) =>
  isCount(revision?.n) &&
  isCount(revision?.files) &&
  matches(revision?.time_s, decimal) &&
  matches(revision?.size_bytes, decimal);

export const areCounts = (list: unknown): list is number[] => Array.isArray(list) && list.every(isCount);

const isFolder = ({ first, newest, revisions, withdrawn = [] }: DataFolder) =>
  areCounts([first, newest]) &&
  areCounts(withdrawn) &&
  Array.isArray(revisions) &&
  revisions.every(isRevision);

const isAccess = ({ files, api, folder }: DataAccess) =>
  Array.isArray(files) && files.every(isFile) && (!api || isApi(api)) && (!folder || isFolder(folder));

export const askConnector = <Answer>(
  client: ConnectorClient,
  token: string,
  path: string,
  question?: Question,
) => atConnector(client, token, (server) => ask<Answer | null>(server, path, question));

/** The files, the folder and the API that are available now. Throws the connector's refusal as a NodeProblem, or E_CONNECT. */
export async function fetchAccess(client: ConnectorClient): Promise<DataAccess> {
  const token = await signToken(client, "access", requestSeconds);
  const access = await askConnector<DataAccess>(client, token, "/v1/access");
  if (access && isAccess(access)) return access;
  throw noConnector(client.url);
}

const filePath = ({ milestone, name }: DataFile) => `${milestone}/${encodeURIComponent(name)}`;

/** Requires an access token in `Authorization`. */
export const fileUrl = ({ url }: Pick<ConnectorClient, "url">, file: DataFile) =>
  `${connectorOrigin(url)}/v1/files/${filePath(file)}`;

/** A URL that contains its token. Anyone who has it can download the subject's files until it expires. */
export async function downloadLink(
  client: ConnectorClient,
  file: DataFile,
  lifetimeSeconds: number = tokenLifetimes.link,
): Promise<string> {
  const token = await signToken(client, "link", lifetimeSeconds);
  return `${connectorOrigin(client.url)}/v1/links/${token}/${filePath(file)}`;
}

/** Revokes the subject's API keys and links: all so far, or those issued before a second. A system key revokes only its own. */
export async function revokeTokens(client: ConnectorClient, beforeSeconds?: number): Promise<void> {
  const latest = nowSeconds() + 1;
  const before = beforeSeconds ?? latest;
  if (!Number.isInteger(before) || before < 1 || before > latest)
    throw new LedgerError("E_USAGE", `expected a past time in whole seconds since 1970, found ${before}`);
  const token = await signToken(client, "revoke", requestSeconds, { before });
  const answer = await askConnector<{ before_s?: unknown }>(client, token, "/v1/revocations", {
    method: "POST",
  });
  if (!(Number(answer?.before_s) >= before)) throw noConnector(client.url);
  // A token signed within the same second would be revoked too.
  while (nowSeconds() === before - 1)
    await new Promise((done) => setTimeout(done, before * 1000 - Date.now()));
}
