import { UserText } from "./UserText.tsx";

/** The ledger validates links, but a node's response is unverified. */
const safeLink = /^https:\/\/[a-z0-9.-]+(:\d+)?([/?#][!-~]*)?$/;

/** A link from a record. It displays its whole destination, and passes nothing to that site. */
export function ExternalLink({ url }: { url: string }) {
  if (!safeLink.test(url)) return <UserText text={url} />;
  return (
    <a href={url} target="_blank" rel="noopener noreferrer nofollow">
      {url}
    </a>
  );
}
