import { useEffect, useState } from "preact/hooks";
import { to } from "../address.ts";
import { count, money } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Section } from "../components/Layout.tsx";
import { Loading } from "../components/Loading.tsx";
import { PlainText } from "../components/PlainText.tsx";
import { Problem } from "../components/Problem.tsx";
import { DocumentLink } from "../documents/DocumentLink.tsx";
import type { Access } from "../documents/transfer.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { listed } from "../listed.ts";
import { useLoaded } from "../loaded.ts";
import type { Portal } from "../portal/client.ts";
import type { Message } from "../portal/types.ts";
import { moment } from "../time.ts";
import { Composer } from "./Composer.tsx";
import { Offers } from "./Offers.tsx";
import { loadPricing, type Pricing } from "./pricing.ts";
import { askThread, portalOfThread } from "./threads.ts";
import { readEvent } from "./unread.ts";
import { type Send, useSender } from "./use_sender.ts";
import { words } from "./words.ts";

export interface ThreadProps {
  readonly id: string;
  readonly portal?: Portal | undefined;
  /** An applicant's unregistered key. */
  readonly seed?: Uint8Array | undefined;
  readonly title?: string;
  /** The initial text of the next message. */
  readonly opening?: string | undefined;
  /** Renders nothing for a reader who has no access. */
  readonly isOptional?: boolean;
}

const refreshMs = 5000;
const recent = 10;

/** A thread's messages and the means to reply. It refreshes while the page is visible. */
export function Thread(props: ThreadProps) {
  const [denied, setDenied] = useState<string>();
  if (props.isOptional && denied === props.id) return null;
  return <Conversation key={props.id} {...props} onDenied={() => setDenied(props.id)} />;
}

function Conversation({
  id,
  portal: given,
  seed,
  title,
  opening,
  isOptional,
  onDenied,
}: ThreadProps & { onDenied: () => void }) {
  const say = words();
  const { value, problem, again } = useLoaded(
    async (signal) => {
      const portal = given ?? (await portalOfThread(id, signal));
      return { portal, thread: await askThread(portal, id, { signal, seed }) };
    },
    [],
    { everyMs: refreshMs },
  );
  const pricing = useLoaded((signal) => loadPricing(id, signal), [], { everyMs: 3 * refreshMs }).value;
  const sendAt = useSender(id, seed, again);
  const [showsAll, setShowsAll] = useState(false);
  const seq = value?.thread.messages.at(-1)?.seq;
  const seen = document.hidden ? undefined : seq;
  useEffect(() => {
    if (!value?.thread.can_write || !seen) return;
    // If this fails, the thread merely stays unread.
    askThread(value.portal, id, { json: { seq: seen }, seed }, "/read").then(
      () => dispatchEvent(new Event(readEvent)),
      () => undefined,
    );
  }, [seen]);
  const isDenied = problem?.code === "E_NOT_PARTY";
  useEffect(() => void (isDenied && onDenied()), [isDenied]);

  const failure = isDenied ? (
    <Banner tone="down" title={say.denied}>
      {say.deniedWhy}
    </Banner>
  ) : (
    problem && <Problem problem={problem} again={again} />
  );
  if (!value) {
    if (isOptional && (!problem || isDenied)) return null;
    return <Section title={title ?? say.messages}>{failure ?? <Loading />}</Section>;
  }
  const { portal, thread } = value;
  const { messages, parties, can_write } = thread;
  if (isOptional && !can_write && messages.length === 0) return null;
  const shown = showsAll ? messages : messages.slice(-recent);
  const send: Send = (message) => sendAt(portal, message);
  const access = { portal, seed, of: `thread/${id}` };
  return (
    <Section title={title ?? say.messages}>
      {parties.length > 0 && (
        <p class="quiet">{say.parties(listed(parties.map((oid) => <Sender oid={oid} />)))}</p>
      )}
      {pricing && <EnquiryLink id={`${pricing.listing}.${pricing.buyer}`} portal={portal} />}
      {shown.length < messages.length && (
        <Button kind="link" onClick={() => setShowsAll(true)}>
          {say.earlier(count(messages.length - shown.length))}
        </Button>
      )}
      <div class="messages" role="log" aria-label={say.messages}>
        {shown.map((message) => (
          <Entry key={message.seq} {...{ message, messages, access, pricing }} />
        ))}
        {messages.length === 0 && <p class="quiet">{say.none}</p>}
      </div>
      {failure}
      {pricing && <Offers {...{ thread, pricing, send }} />}
      {can_write && <Composer {...{ id, portal, send }} canAttach={!seed} initial={opening} />}
    </Section>
  );
}

/** Empty unless the enquiry has messages that the reader may open. */
function EnquiryLink({ id, portal }: { id: string; portal: Portal }) {
  const { value } = useLoaded((signal) => askThread(portal, id, { signal }), [id]);
  if (!value?.messages.length) return null;
  return (
    <p>
      <a href={to("messages", id)}>{words().enquiry}</a>
    </p>
  );
}

const Sender = ({ oid }: { oid: string }) => (oid ? <Organisation oid={oid} /> : words().applicant);

interface EntryProps {
  readonly message: Message;
  readonly messages: readonly Message[];
  readonly access: Access;
  readonly pricing: Pricing | undefined;
}

function Entry({ message, messages, access, pricing }: EntryProps) {
  const { currency, buyer } = pricing ?? {};
  const { from, time_ms, text, document, offer_minor, accepts, refund_minor, erased } = message;
  const say = words();
  const accepted = messages.find(({ seq }) => seq === accepts)?.offer_minor;
  return (
    <article>
      <p class="spread">
        <Sender oid={from} />
        <span class="quiet">{moment(time_ms)}</span>
      </p>
      {erased && <p class="quiet">{say.erased}</p>}
      {text && <PlainText text={text} />}
      {document && <DocumentLink document={document} {...access} />}
      {currency && offer_minor && <p class="message-price">{say.offers(money(offer_minor, currency))}</p>}
      {currency && accepted && <p class="message-price">{say.accepts(money(accepted, currency))}</p>}
      {currency && refund_minor && (
        <p class="message-price">
          {refund_minor === "0"
            ? say.declinesRefund
            : (from === buyer ? say.asksRefund : say.grantsRefund)(money(refund_minor, currency))}
        </p>
      )}
    </article>
  );
}
