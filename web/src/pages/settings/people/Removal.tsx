import { toHex } from "circula";
import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Section } from "../../../components/Layout.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { canSignHere, pinnedChainId } from "../../../connection.ts";
import { bytesOf } from "../../../draft/context.ts";
import { DraftToSign } from "../../../draft/DraftToSign.tsx";
import { useSigningKeys } from "../../../draft/own_keys.ts";
import RequestSummary from "../../../draft/RequestSummary.tsx";
import { pendingRequests } from "../../../draft/requests.ts";
import { lockKey, unlockedKeys } from "../../../identity/keys.ts";
import { account } from "../../../identity/site/device.ts";
import { UnlockKeys } from "../../../identity/UnlockKeys.tsx";
import { useLoaded } from "../../../loaded.ts";
import type { Portal } from "../../../portal/client.ts";
import { ApiKeys } from "./ApiKeys.tsx";
import { findApiKeys } from "./api_keys.ts";
import { endNotices, type Person } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly oid: string;
  readonly person: Person;
  readonly portal?: Portal | undefined;
  readonly close: () => void;
}

/** Names everything that ends with a person's keys, and then revokes them all in one envelope. */
export default function Removal(props: Props) {
  const say = words();
  // Connectors list API keys only for a signing key.
  const [isUnlocked, setUnlocked] = useState(useSigningKeys().length > 0);
  if (isUnlocked || !canSignHere) return <Revocation {...props} />;
  return (
    <Section title={say.removing(<UserText text={props.person.name || say.key} />)}>
      <UnlockKeys
        submit={say.continue}
        needsOfficer={!account()?.isClerk}
        actions={<Button onClick={props.close}>{say.cancel}</Button>}
        onUnlocked={() => setUnlocked(true)}
      />
    </Section>
  );
}

function Revocation({ oid, person: { name, mail, keys }, portal, close }: Props) {
  const say = words();
  const revoked = keys.map(({ key }) => key);
  const chainId = bytesOf(pinnedChainId() ?? "");
  const staying = useSigningKeys().filter(({ key }) => !revoked.includes(key));
  const [outcome, setOutcome] = useState<keyof typeof say.outcomes>();
  const apiKeys = useLoaded(async (signal) => {
    const key = unlockedKeys()
      .find(({ usage }) => usage !== "audit")
      ?.seedFor(chainId);
    return key ? findApiKeys(oid, revoked, { chainId, key }, signal) : null;
  }, []);
  const requests = useLoaded(async (signal) => {
    const open = await pendingRequests(oid, signal);
    return open.filter(({ record: { fields } }) =>
      [fields.author, ...fields.signers].some((key) => revoked.includes(toHex(key))),
    );
  }, []);
  const finish = async () => {
    for (const key of revoked) lockKey(key);
    if (!mail || !portal) return setOutcome("checkNotices");
    const seed = unlockedKeys()
      .find(({ usage }) => usage === "officer" || usage === "cdo")
      ?.seedFor(chainId);
    const remaining = await endNotices(portal, mail, seed).catch(() => undefined);
    setOutcome(remaining === undefined ? "noticesContinue" : remaining > 0 ? "ended" : "nobodyNotified");
  };
  // A failed search is reported, but must not prevent the removal.
  const isSearching = [apiKeys, requests].some(({ value, problem }) => value === undefined && !problem);
  const notices = <Button href={to("settings", "notices")}>{say.notices}</Button>;
  return (
    <>
      <Section title={say.removing(<UserText text={name || say.key} />)}>
        {mail && <p>{say.accountEnds(<UserText text={mail} />)}</p>}
        <Answer of={apiKeys} isPart>
          {(found) =>
            found ? (
              <>
                <ApiKeys
                  findings={found.findings}
                  chainId={chainId}
                  signer={staying.find(({ usage }) => usage === "officer") ?? staying[0]}
                />
                {found.unchecked > 0 && <Banner tone="warning" title={say.unchecked(found.unchecked)} />}
              </>
            ) : (
              <Banner tone="warning" title={say.needsKey} />
            )
          }
        </Answer>
        <Answer of={requests} isPart>
          {(open) =>
            open.length > 0 && (
              <Banner tone="warning" title={say.requestsEnd}>
                {open.map(({ id, record }) => (
                  <RequestSummary key={id} record={record} />
                ))}
              </Banner>
            )
          }
        </Answer>
        <p class="quiet">{say.limits}</p>
      </Section>
      {outcome && (
        <Banner tone={outcome === "ended" ? "valid" : "warning"} actions={outcome !== "ended" && notices}>
          {say.outcomes[outcome]}
        </Banner>
      )}
      {!isSearching && (
        <DraftToSign
          by={oid}
          records={revoked.map((public_key) => ({ body: "Key", fields: { revoke: { public_key } } }))}
          onBack={close}
          onAccepted={finish}
          onRequested={() => setOutcome("requested")}
          onward={<Button onClick={close}>{say.back}</Button>}
        />
      )}
    </>
  );
}
