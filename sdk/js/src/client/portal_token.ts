import type { SigningKey } from "../records/signer.ts";
import { LedgerError } from "../values/problem.ts";
import { signJwt, validity } from "./jwt.ts";

const maxSeconds = 3600;

/** A bearer token that only the portal at `url` accepts. */
export async function portalToken(
  url: string,
  key: SigningKey,
  lifetimeSeconds = maxSeconds,
  earliestS = 0,
): Promise<string> {
  if (!/^https?:\/\//i.test(url) || !URL.canParse(url))
    throw new LedgerError(
      "E_USAGE",
      `expected a URL such as https://portal.example.org, found "${url}"`,
      "url",
    );
  const claims = { aud: new URL(url).origin, ...validity(lifetimeSeconds, maxSeconds, earliestS) };
  return signJwt("circula-portal+jwt", claims, key);
}
