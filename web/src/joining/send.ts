import { base64urlnopad } from "@scure/base";
import { portalToken, toHex } from "circula";
import { provePossession } from "circula/internal";
import { ask } from "../api.ts";
import type { Status } from "../api_types.ts";
import { isSite, pinnedChainId } from "../connection.ts";
import { bytesOf } from "../draft/context.ts";
import type { NewKey } from "../identity/keys.ts";
import { language } from "../language.ts";
import { chosenListing } from "../portal/chosen_listing.ts";
import { askPortal, fetchFromPortal, type Portal } from "../portal/client.ts";
import type { NewApplication } from "../portal/types.ts";
import type { Application } from "./application.ts";
import type { Entries } from "./entries.ts";

/** Creates the application of the first key, or replaces `previous`, whose licence stays unless there is a new one. */
export async function sendApplication(
  portal: Portal,
  entries: Entries,
  keys: readonly NewKey[],
  { previous, account }: { previous?: Application | undefined } & Pick<NewApplication, "account"> = {},
): Promise<void> {
  const { kind, oid, name, region, industry, kinds, replaces, person, email, phone } = entries;
  const { seed } = keys[0] as NewKey;
  const chainId = bytesOf(pinnedChainId() ?? (await ask<Status>("/v1/status")).chain_id);
  const licence = kind !== "key" && (entries.licence ?? (await storedLicence(portal, seed, previous)));
  const listing = kind === "join" && (previous?.listing ?? chosenListing());
  const json: NewApplication = {
    kind,
    oid,
    // A recovery registers only the officer key, which then registers the others.
    keys: keys.slice(0, kind === "join" || isSite ? keys.length : 1).map((one) => ({
      public_key: one.key,
      usage: kind === "key" && !isSite ? entries.usage : (one.usage ?? ""),
      name: person,
      possession: toHex(provePossession(chainId, oid, one.seed)),
    })),
    ...(kind === "key" && replaces && { replaces }),
    ...(kind === "join" && { profile: { name, region, industry, kinds } }),
    ...(listing && { listing }),
    ...(licence && {
      licence: {
        name: licence.name,
        data: base64urlnopad.encode(new Uint8Array(await licence.arrayBuffer())),
      },
    }),
    contact: { name: person, email, ...(phone && { phone }) },
    language: language(),
    ...(account && { account }),
    ...(isSite && {
      tokens: await Promise.all(keys.slice(1).map((one) => portalToken(portal.url, one.seed))),
    }),
  };
  await askPortal(portal, "/v1/applications", { method: "POST", json, seed });
}

async function storedLicence(
  portal: Portal,
  seed: Uint8Array,
  from?: Application,
): Promise<File | undefined> {
  if (!from?.licence?.name) return undefined;
  const response = await fetchFromPortal(
    portal,
    `/v1/documents/${from.licence.digest}?of=thread/${from.id}`,
    { seed },
  );
  return new File([await response.blob()], from.licence.name);
}
