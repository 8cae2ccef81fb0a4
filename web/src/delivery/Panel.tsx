// The node's report decides what the panel offers. The connector is contacted only after a purchase or a click.

import { type Answer, findConnector, type LedgerNode } from "circula";
import { useEffect, useState } from "preact/hooks";
import { ask } from "../api.ts";
import type { Subject } from "../api_types.ts";
import { Banner } from "../components/Banner.tsx";
import { Section } from "../components/Layout.tsx";
import { Problem } from "../components/Problem.tsx";
import { canSignHere } from "../connection.ts";
import { deliversFolder } from "../ledger/deal/folder_delivery.ts";
import { historyOf } from "../ledger/history.ts";
import { subjectKey } from "../ledger/subject_address.ts";
import { useLoaded } from "../loaded.ts";
import { FromProofs } from "../proof/FromProofs.tsx";
import { Commands } from "./Commands.tsx";
import { Connector } from "./Connector.tsx";
import { Denied } from "./Denied.tsx";
import { justBought } from "./just_bought.ts";
import { words } from "./words.ts";

const refreshMs = 5000;
/** A connector delivers a purchase within seconds. */
const afterPurchase = { refreshMs: 400, forMs: 30_000 };

async function loadEntitlement(subject: string, signal: AbortSignal) {
  const path = `/v1/entitlements?of=${subjectKey(subject)}`;
  return (await ask<Answer<"listEntitlements">>(path, { signal })).entitlements[0];
}

async function loadDelivery(node: LedgerNode, policy: string, subject: string) {
  const [url, history] = await Promise.all([
    findConnector(node, policy, subject),
    canSignHere && subject.startsWith("ct-") ? historyOf(subjectKey(subject), node.signal) : undefined,
  ]);
  return { url, isFolder: deliversFolder(history) };
}

interface Props {
  readonly of: { readonly id: string; readonly version?: Subject<unknown>["version"] };
  /** Called when the node reports another version than the page shows. */
  readonly onOutdated?: () => void;
  /** Set if the page shows the licence as active. */
  readonly isLicensed?: boolean;
  /** Set inside a section. */
  readonly isPart?: boolean;
}

export default function Panel({ of: { id: subject, version }, onOutdated, isLicensed, isPart }: Props) {
  const { value, problem, again } = useLoaded((signal) => loadEntitlement(subject, signal), [subject], {
    everyMs: refreshMs,
  });
  useEffect(() => {
    if (value?.version && value.version !== version) onOutdated?.();
  }, [value?.version]);
  const [boughtMs] = useState(justBought.has(subject) ? Date.now() : 0);
  useEffect(() => {
    const isAwaited = value && justBought.has(subject) && Date.now() < boughtMs + afterPurchase.forMs;
    const timer = isAwaited ? setTimeout(again, afterPurchase.refreshMs) : undefined;
    return () => clearTimeout(timer);
  }, [value]);
  const modes = value ? [value.files, value.api].filter(({ code }) => code !== "E_SCOPE_EXCEEDS") : [];
  if (modes.length === 0 && !problem) return null;
  const refused = modes.find(({ allowed }) => !allowed);
  // A leaked key must be revocable before a freeze is lifted.
  const hasActions = modes.some(({ allowed }) => allowed) || (canSignHere && refused?.code === "E_FROZEN");
  const content = (
    <>
      {problem && <Problem problem={problem} again={again} />}
      {isLicensed && refused?.code === "E_LICENCE_INACTIVE" ? (
        <Banner tone="inactive" title={words().nothingRunning}>
          {words().nothingRunningWhy}
        </Banner>
      ) : (
        refused && <Denied {...refused} />
      )}
      {value && hasActions && (
        // Each delivery can name another connector. A subscription's first period must not discard its snapshot.
        <FromProofs
          key={boughtMs ? subject : `${subject} ${modes.map(({ milestones }) => milestones)}`}
          first={subjectKey(subject)}
          compute={(node, policy) => loadDelivery(node, policy, subject)}
        >
          {({ url, isFolder }) =>
            canSignHere ? (
              <Connector of={value} proven={url} isFolder={isFolder} />
            ) : (
              <Commands of={value} proven={url} />
            )
          }
        </FromProofs>
      )}
    </>
  );
  return isPart ? content : <Section title={words().title}>{content}</Section>;
}
