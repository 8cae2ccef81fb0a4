import { fingerprint } from "circula";
import { chainIdIn, fromHex } from "circula/internal";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Button, FileButton } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { Disclosure } from "../../components/Layout.tsx";
import { Problem } from "../../components/Problem.tsx";
import { UserText } from "../../components/UserText.tsx";
import { authenticConnection, type Connection, saveConnection } from "../../connection.ts";
import { InputError } from "../../identity/input.ts";
import { signOut } from "../../identity/sign_out.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import { fetchIdentity, type Portal } from "../../portal/client.ts";
import { OperatorName } from "../../portal/Operator.tsx";
import {
  connectThroughPortal,
  connectToNode,
  maxAddress,
  readOrigin,
  readPolicy,
} from "./read_connection.ts";
import { words } from "./words.ts";

async function switchTo(next: Connection): Promise<void> {
  saveConnection(next);
  await signOut(to("sign-in"));
}

/** Takes a portal's address, or a node's address and a trust policy. */
export function ConnectionForm() {
  const say = words();
  const [address, setAddress] = useState(authenticConnection()?.url ?? "");
  const [chosenPolicy, setChosenPolicy] = useState<string>();
  const [found, setFound] = useState<{ portal: Portal; next: Connection }>();
  const { attempt, isBusy, errorAt, problem } = useAttempt();
  const policy = chosenPolicy ?? authenticConnection()?.policy;
  const choose = async (file: File) => {
    setChosenPolicy(undefined);
    setChosenPolicy(await readPolicy(file));
  };
  const connect = async () => {
    const url = readOrigin(address);
    const badFile = !chosenPolicy && errorAt("policy");
    try {
      if (!policy)
        throw badFile ? new InputError("policy", badFile) : new InputError("address", say.noPortal(url));
      await switchTo(await connectToNode(url, policy));
    } catch (fault) {
      const portal = await fetchIdentity(url).catch(() => Promise.reject(fault));
      setFound({ portal, next: await connectThroughPortal(portal, chosenPolicy) });
    }
  };

  if (found) {
    const { portal, next } = found;
    const back = <Button onClick={() => setFound(undefined)}>{say.back}</Button>;
    return (
      <Form submit={say.confirm} actions={back} onSubmit={() => switchTo(next)}>
        <h2 tabIndex={-1} ref={(heading) => heading?.focus()}>
          <OperatorName portal={portal} />
        </h2>
        <Facts
          rows={[
            ...policyRows(next.policy),
            [say.node, next.url],
            [say.portals, next.portals.map((url) => <div key={url}>{url}</div>)],
          ]}
        />
        <p>{say.confirmWhy}</p>
      </Form>
    );
  }
  return (
    <Form submit={say.connect} isBusy={isBusy} onSubmit={() => attempt(connect)}>
      <Field label={say.address} hint={say.addressHint} error={errorAt("address")}>
        <TextInput type="url" maxLength={maxAddress} value={address} onText={setAddress} />
      </Field>
      <Disclosure title={say.withNode} open={Boolean(policy || errorAt("policy"))}>
        <Field label={say.trustPolicy} hint={say.policyHint} error={errorAt("policy")}>
          <FileButton accept=".txt" onFiles={([file]) => attempt(() => choose(file))}>
            {policy ? say.replacePolicy : say.choosePolicy}
          </FileButton>
        </Field>
        {policy && <Facts rows={policyRows(policy)} />}
      </Disclosure>
      {problem && <Problem problem={problem} />}
    </Form>
  );
}

function policyRows(policy: string) {
  const say = words();
  const chainId = fromHex(chainIdIn(policy) ?? "");
  const [, name = ""] = /^log\s+([^\s+]+)/m.exec(policy) ?? [];
  return [
    [say.ledger, <UserText key="name" text={name} />],
    [say.fingerprint, chainId && <code>{fingerprint(chainId)}</code>],
  ] as const;
}
