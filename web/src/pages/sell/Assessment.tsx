// The state of a compliance assessment that a product still lacks.

import { toHex } from "circula";
import { parseObjectId } from "circula/internal";
import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Problem } from "../../components/Problem.tsx";
import { hasPortal } from "../../documents/with_portal.tsx";
import { loadAssessors } from "../../ledger/assessments/assessors.ts";
import { words as terms } from "../../ledger/assessments/words.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { RequestAssessment } from "../../messages/RequestAssessment.tsx";
import { words as messageWords } from "../../messages/thread_list_words.ts";
import { askThread, portalOfThread } from "../../messages/threads.ts";
import { askPortal } from "../../portal/client.ts";
import type { ThreadList } from "../../portal/types.ts";
import type { StageRequest } from "../../selling/requests.ts";
import { words } from "./words.ts";

interface Props {
  readonly product: string;
  /** The assessor that the application names. */
  readonly chosen?: string | undefined;
  readonly report?: StageRequest | undefined;
  /** An import does not sign the report with the listing. */
  readonly isImported?: boolean;
}

/** Returns the assessor that has been asked. If none has, asks the chosen one; the fixed nonce prevents a repeat. */
async function askOnce({ product, chosen }: Props, signal: AbortSignal) {
  if (!(await hasPortal())) return undefined;
  const portal = await portalOfThread(product, signal);
  const [{ threads }, assessors] = await Promise.all([
    askPortal<ThreadList>(portal, `/v1/threads?about=${product}`, { signal }),
    loadAssessors("compliance", signal),
  ]);
  const asked = assessors.find(({ id }) => threads.some((thread) => thread.id === `${product}.${id}`));
  if (asked || !assessors.some(({ id }) => id === chosen)) return asked?.id;
  const { requestOf, requestTerms } = messageWords();
  const text = `${requestOf(terms().kinds.compliance)} ${requestTerms}`;
  const json = { text, nonce: toHex(parseObjectId(product).id) };
  await askThread(portal, `${product}.${chosen}`, { json });
  return chosen;
}

export function Assessment(props: Props) {
  const { product, report, isImported } = props;
  const { value: asked, problem, again } = useLoaded((signal) => askOnce(props, signal), [product]);
  const say = words();
  if (report) {
    const open = <Button href={to("inbox", report.id)}>{say.viewRequest}</Button>;
    return (
      <Banner tone="info" title={say.reportReady(<Organisation oid={report.requester} />)} actions={open}>
        {report.waitingFor.length > 1
          ? say.reportNeedsHolders
          : isImported
            ? say.reportFirst
            : say.reportWithListing}
      </Banner>
    );
  }
  const actions = asked ? (
    <Button href={to("messages", `${product}.${asked}`)}>{say.assessorMessages}</Button>
  ) : (
    <RequestAssessment title={product} activity="compliance">
      <Button href={to("assessments", { tab: "assessors", for: "compliance" })}>{terms().howTo}</Button>
    </RequestAssessment>
  );
  return (
    <>
      {problem && <Problem problem={problem} again={again} />}
      <Banner tone={asked ? "pending" : "warning"} title={say.complianceRequired} actions={actions}>
        {asked ? say.requestSent(<Organisation oid={asked} />) : say.complianceMissing}
      </Banner>
    </>
  );
}
