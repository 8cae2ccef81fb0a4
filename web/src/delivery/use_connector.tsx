import { type ConnectorClient, LedgerError } from "circula";
import { fromHex } from "circula/internal";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { ApiProblem, answerTimeoutMs } from "../api.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { reportOf } from "../components/errors/explain.ts";
import { Loading } from "../components/Loading.tsx";
import { imported } from "../components/lazy.tsx";
import { Problem } from "../components/Problem.tsx";
import { isSite, pinnedChainId } from "../connection.ts";
import { AskButton } from "../documents/AskButton.tsx";
import { unlockedKeys } from "../identity/keys.ts";
import { account } from "../identity/site/device.ts";
import { UnlockKeys } from "../identity/UnlockKeys.tsx";
import { usePortal } from "../portal/client.ts";
import { Denied } from "./Denied.tsx";
import { words } from "./words.ts";

/** Returns the notice to display. `keyFile` names the key that signs. */
type Action = (client: ConnectorClient, keyFile: string) => Promise<ComponentChildren>;

const faultsOfConnector = ["E_UNAVAILABLE", "E_NOT_FOUND", "E_PROOF"];

/** Runs one action at a time against the connector. If no key is unlocked, it asks for one first. */
export function useConnector(url: string, subject: string) {
  const say = words();
  const [notice, setNotice] = useState<ComponentChildren>();
  const [isBusy, setBusy] = useState(false);

  const portal = usePortal();
  const report = portal && subject.startsWith("ct-") && (
    <AskButton
      portal={portal}
      task={{ action: "repair_connector", of: `contract/${subject}`, connector: url }}
      label={say.report}
    />
  );

  /** A download may use the key of a site's device. An API key may not, because it must outlive a lost phone. */
  async function run(action: Action, isDownload = false): Promise<void> {
    const signer = unlockedKeys().find(({ usage }) => usage !== "audit");
    if (!signer && !(isDownload && account()?.active.some(({ usage }) => usage === "system"))) {
      const cancel = <Button onClick={() => setNotice(undefined)}>{say.cancel}</Button>;
      return setNotice([
        !isSite && <p>{say.needsKey}</p>,
        <UnlockKeys actions={cancel} onUnlocked={() => run(action)} />,
      ]);
    }
    const chainId = fromHex(pinnedChainId() ?? "") ?? new Uint8Array();
    const signal = AbortSignal.timeout(answerTimeoutMs);
    setNotice(<Loading />);
    setBusy(true);
    try {
      const key =
        signer?.seedFor(chainId) ??
        (await (await imported(import("../identity/site/account.ts"))).readDevice()).system;
      setNotice(key && (await action({ url, subject, chainId, signal, key }, signer?.fileName ?? "")));
    } catch (fault) {
      if (fault instanceof ApiProblem) {
        setNotice(<Problem problem={fault.problem} />);
      } else if (fault instanceof LedgerError && fault.code !== "E_CONNECT") {
        setNotice([
          <Denied {...reportOf(fault)} isFinal />,
          faultsOfConnector.includes(fault.code) && report,
        ]);
      } else if (fault instanceof LedgerError || signal.aborted) {
        setNotice([
          <Banner tone="down" title={say.unreachable}>
            {say.unreachableWhy(new URL(url).host)}
          </Banner>,
          report,
        ]);
      } else {
        throw fault;
      }
    } finally {
      setBusy(false);
    }
  }

  return { run, isBusy, notice, setNotice };
}
