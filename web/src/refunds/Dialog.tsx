import { useState } from "preact/hooks";
import { to } from "../address.ts";
import { money } from "../amount.ts";
import { ApiProblem } from "../api.ts";
import { Answer } from "../components/Answer.tsx";
import { Facts } from "../components/Facts.tsx";
import { Loading } from "../components/Loading.tsx";
import { Problem } from "../components/Problem.tsx";
import { DraftToSign } from "../draft/DraftToSign.tsx";
import type { Prediction } from "../draft/new_record.ts";
import type { Contract } from "../ledger/deal/contract.ts";
import { subjectsWithIds } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import { termination } from "./plan.ts";
import { furtherSigners, predictedAccess, predictedMinor } from "./predicted.tsx";
import { Refund } from "./Refund.tsx";
import { RequestRefund } from "./RequestRefund.tsx";
import { loadRefundThread } from "./request.ts";
import { loadPending, PendingBanner, type SideProps } from "./Status.tsx";
import { words } from "./words.ts";

interface Props extends SideProps {
  readonly step: "cancel" | "refund";
  /** Further contracts to cancel. */
  readonly others: readonly string[];
}

/** The page names one product, so a link must not add the contracts of another. */
async function checkOthers({ of, others }: Props, signal: AbortSignal): Promise<void> {
  const found = await subjectsWithIds<Contract>("contract", others, signal);
  if (found.filter(({ fields }) => fields.product === of.product).length < others.length)
    throw new ApiProblem({ code: "E_NOT_FOUND", title: "", status: 404 });
}

/** It keeps the deal as it was at the start, so that a refresh never replaces a result with a second draft. */
export default function Dialog(latest: Props) {
  const [props] = useState(latest);
  const loaded = useLoaded((signal) => checkOthers(props, signal).then(() => loadPending(props, signal)), []);
  const Step = props.step === "cancel" ? Cancel : RefundStep;
  return (
    <div class="narrow stack">
      <Answer of={loaded} isPart>
        {({ pending }) => (
          <>
            {pending && <PendingBanner of={pending} />}
            {!(pending && props.step === "refund") && <Step {...props} />}
          </>
        )}
      </Answer>
    </div>
  );
}

function Cancel({ of: { id, currency }, others, reader }: Props) {
  const say = words();
  const leave = () => location.replace(to("deal", id));
  const summary = (prediction: Prediction) => (
    <Facts
      rows={[
        [say.returned, <strong>{money(predictedMinor(prediction, "returned"), currency)}</strong>],
        [say.access, predictedAccess(prediction)],
        [say.signers, furtherSigners(prediction)],
      ]}
    />
  );
  return (
    <DraftToSign
      by={reader}
      records={[id, ...others].map(termination)}
      brief={{ title: say.cancelTitle, text: say.cancelWhy, summary }}
      onAccepted={leave}
      onRequested={leave}
      onBack={leave}
    />
  );
}

/** The seller can refund while the portal is down. */
function RefundStep({ of, reader }: Props) {
  const { value, problem, again } = useLoaded((signal) => loadRefundThread(of.order, signal), []);
  if (!value && !problem) return <Loading />;
  return (
    <>
      {problem && <Problem problem={problem} again={again} />}
      {reader === of.seller ? (
        <Refund of={of} thread={value ?? {}} />
      ) : (
        value && <RequestRefund of={of} thread={value} />
      )}
    </>
  );
}
