// The forms in which a connector's address is written.
import { LedgerError } from "./problem.ts";

/** A listing's contact link or an entry's landing page with this path announces a connector. */
export const connectorPath = "/circula-connector";

const parseUrl = (text: string) => (URL.canParse(text) ? new URL(text) : undefined);

const isLoopback = ({ hostname }: URL) => /^(localhost|127\.0\.0\.1|\[::1\])$/.test(hostname);

const isSecure = (url: URL) => url.protocol === "https:" || (url.protocol === "http:" && isLoopback(url));

/** The origin of a URL or of HOST[:PORT]. Throws E_USAGE unless it uses HTTPS or is on loopback. */
export function connectorOrigin(address: string): string {
  const hasScheme = address.includes("://");
  const url = /[\s@]/.test(address) ? undefined : parseUrl(hasScheme ? address : `http://${address}`);
  // The address is not quoted, because it may contain a password or a token.
  if (!url) throw new LedgerError("E_USAGE", "invalid connector address; use the form https://HOST:PORT");
  if (!hasScheme && !isLoopback(url)) return connectorOrigin(`https://${address}`);
  if (isSecure(url)) return url.origin;
  throw new LedgerError(
    "E_USAGE",
    `the connector at ${url.host} is not on loopback, so it requires https://`,
  );
}

export function originInProcess(name = ""): string | undefined {
  const [, address] = /^connector:([\w.-]+:\d+)$/.exec(name) ?? [];
  return address && parseUrl(`http://${address}`) && connectorOrigin(address);
}

export function originInLink(link = ""): string | undefined {
  const url = parseUrl(link);
  return url?.pathname === connectorPath && isSecure(url) ? url.origin : undefined;
}
