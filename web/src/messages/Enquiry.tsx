import { signInLink, to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { Section } from "../components/Layout.tsx";
import { words } from "../components/words.ts";
import { isSite } from "../connection.ts";
import { useHasPortal } from "../documents/with_portal.tsx";
import { ThreadPanel } from "./ThreadPanel.tsx";

interface Props {
  /** A listing, a catalogue entry, or "request" for data that is not listed. */
  readonly about: string;
  readonly reader: string | undefined;
  /** They reply from their list of threads instead. */
  readonly recipients: readonly string[];
  readonly title: string;
}

/** The site takes a visitor's enquiry about anything but a catalogue entry, which is for departments. */
const takesVisitors = (about: string) => isSite && !about.startsWith("en-");
const visitorsLink = (about: string) =>
  takesVisitors(about) ? to("messages", "visitor", about) : signInLink();

export function Enquiry({ about, reader, recipients, title }: Props) {
  if (!useHasPortal()) return null;
  if (!reader)
    return (
      <Section
        title={title}
        actions={<Button href={visitorsLink(about)}>{takesVisitors(about) ? title : words().signIn}</Button>}
      >
        {null}
      </Section>
    );
  return recipients.includes(reader) ? null : <ThreadPanel id={`${about}.${reader}`} title={title} />;
}

/** Opens the same thread on its own page. */
export function EnquiryButton({ about, reader, recipients, title }: Props) {
  if (!useHasPortal() || (reader && recipients.includes(reader))) return null;
  return <Button href={reader ? to("messages", `${about}.${reader}`) : visitorsLink(about)}>{title}</Button>;
}
