import { createKey, type NamedKey } from "circula";
import { useState } from "preact/hooks";
import { answerTimeoutMs } from "../../../api.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { NewKey, type NewKeyFacts } from "../../../delivery/results.tsx";
import type { UnlockedKey } from "../../../identity/keys.ts";
import { TitleName } from "../../../ledger/NameLinks.tsx";
import { listed } from "../../../listed.ts";
import type { Finding } from "./api_keys.ts";
import { words } from "./words.ts";

interface Props {
  readonly findings: readonly Finding[];
  readonly chainId: Uint8Array;
  /** A key that stays, with which to sign the replacements. */
  readonly signer: UnlockedKey | undefined;
}

const nameOf = ({ title, subject }: Finding) => (title ? <TitleName id={title} /> : subject);

export function ApiKeys({ findings, ...props }: Props) {
  const say = words();
  // A renewed subscription lists its keys under each of its contracts.
  const keys = new Map(
    findings.flatMap(
      (deal) => deal.keys?.map((key) => [`${deal.url} ${key.id}`, { deal, key }] as const) ?? [],
    ),
  );
  const failed = findings.filter((deal) => !deal.keys);
  return (
    <>
      {keys.size > 0 && <Banner tone="warning" title={say.apiKeysEnd} />}
      {keys.size + failed.length === 0 && <p>{say.noApiKeys}</p>}
      {Array.from(keys, ([id, { deal, key }]) => (
        <Replacement key={id} of={key} deal={deal} {...props} />
      ))}
      {[...new Set(failed.map(({ url }) => url))].map((url) => (
        <Banner tone="warning" title={url ? say.unreachable(new URL(url).host) : say.noAddress}>
          {say.mayEnd(listed(failed.filter((deal) => deal.url === url).map(nameOf)))}
        </Banner>
      ))}
    </>
  );
}

function Replacement({
  of,
  deal,
  chainId,
  signer,
}: Omit<Props, "findings"> & { of: NamedKey; deal: Finding }) {
  const say = words();
  const [state, setState] = useState<NewKeyFacts | "busy" | "failed" | "replaced">();
  const replace = async ({ seedFor, fileName }: UnlockedKey) => {
    setState("busy");
    const [issuedS, expiresS] = [Math.floor(Date.now() / 1000), Number(of.expires_s)];
    const { url = "", subject } = deal;
    const client = {
      url,
      subject,
      chainId,
      key: seedFor(chainId),
      signal: AbortSignal.timeout(answerTimeoutMs),
    };
    const facts = {
      name: of.name,
      keyFile: fileName,
      issuedS,
      expiresS,
      remaining: undefined,
      example: undefined,
    };
    setState(
      await createKey(client, of.name, expiresS - issuedS).then(
        (key) => ({ ...facts, key }),
        () => "failed" as const,
      ),
    );
  };
  return (
    <>
      <div class="spread">
        <p>
          <UserText text={of.name} /> · {nameOf(deal)}{" "}
          {!of.signer && <span class="quiet">{say.unknownSigner}</span>}
        </p>
        {state === "replaced" || typeof state === "object"
          ? say.replaced
          : signer && (
              <Button disabled={state === "busy"} onClick={() => replace(signer)}>
                {say.replace}
              </Button>
            )}
      </div>
      {state === "failed" && <Banner tone="down">{say.notReplaced}</Banner>}
      {typeof state === "object" && <NewKey of={state} onDone={() => setState("replaced")} />}
    </>
  );
}
