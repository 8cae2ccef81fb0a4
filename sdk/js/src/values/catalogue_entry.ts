import { sha256 } from "@noble/hashes/sha2.js";
import { bytesOf } from "../crypto/bytes.ts";
import { objectText } from "./object_id.ts";

/** The id ("en-…") of the catalogue entry that an organisation has, or would have, under its own code. */
export function catalogueEntryId(provider: string, code: string): string {
  return objectText("catalogue", sha256(bytesOf(`circula/v1/catalogue/${provider}/${code}`)).slice(0, 16));
}
