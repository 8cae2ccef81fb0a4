import { useState } from "preact/hooks";
import { ask } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { pinnedChainId, pinPortals, usePinnedPortals } from "../../connection.ts";
import { InputError } from "../../identity/input.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import { useLoaded } from "../../loaded.ts";
import { fetchIdentity } from "../../portal/client.ts";
import { OperatorName } from "../../portal/Operator.tsx";
import { listedPortals, maxAddress, readOrigin } from "./read_connection.ts";
import { words } from "./words.ts";

/** The signing app's portals, and those that its node has listed since setup. */
export function Portals() {
  const say = words();
  const pinned = usePinnedPortals() ?? [];
  const status = useLoaded((signal) => ask<Status>("/v1/status", { signal }), []).value;
  const [address, setAddress] = useState("");
  const { attempt, isBusy, errorAt } = useAttempt();
  const add = async (typed: string) => {
    const url = readOrigin(typed);
    const portal = await fetchIdentity(url).catch(() => undefined);
    if (!portal) throw new InputError("address", say.portalUnreachable(url));
    if (portal.chain_id !== pinnedChainId()) throw new InputError("address", say.otherPortal(url));
    pinPortals([...new Set([...pinned, url])]);
    setAddress("");
  };
  const action = (url: string) =>
    pinned.includes(url) ? (
      <Button onClick={() => pinPortals(pinned.filter((other) => other !== url))}>{say.remove}</Button>
    ) : (
      <Button onClick={() => attempt(() => add(url))}>{say.use}</Button>
    );
  return (
    <>
      <Table
        caption={say.portals}
        rows={[...new Set([...pinned, ...listedPortals(status)])]}
        rowKey={(url) => url}
        empty={say.noPortals}
        columns={[
          { title: say.portalAddress, show: (url) => url },
          {
            title: say.operator,
            show: (url) => (pinned.includes(url) ? <Operator url={url} /> : say.suggested),
          },
          { title: say.action, show: action },
        ]}
      />
      <Section>
        <Form submit={say.addPortal} isBusy={isBusy} onSubmit={() => attempt(() => add(address))}>
          <Field label={say.portalAddress} hint={say.portalHint} error={errorAt("address")}>
            <TextInput type="url" maxLength={maxAddress} value={address} onText={setAddress} />
          </Field>
        </Form>
      </Section>
    </>
  );
}

function Operator({ url }: { url: string }) {
  const { value: portal, problem } = useLoaded(() => fetchIdentity(url), [url]);
  if (!portal) return problem && <Badge tone="down">{words().portalDown}</Badge>;
  if (portal.chain_id !== pinnedChainId()) return <Badge tone="down">{words().portalOfOtherLedger}</Badge>;
  return <OperatorName portal={portal} />;
}
