import { acceptRestart } from "circula";
import { thisNode } from "../../api.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { ConfirmedButton } from "../../components/ConfirmedButton.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { words as componentWords } from "../../components/words.ts";
import { pinnedPolicy } from "../../connection.ts";
import { dismissFailure, type Failure } from "../../page_currency.ts";
import { moment } from "../../time.ts";
import { words } from "./words.ts";

interface Props {
  /** Loads the page's data again. */
  readonly reload: () => void;
}

function retry(reload: () => void): void {
  dismissFailure({ allowStale: false });
  reload();
}

/** Takes the place of a page whose node is stale, or lacks entries that this browser has verified. */
export function NotCurrent({
  failure: { reason, provenMs, lacksProof },
  reload,
}: Props & { failure: Failure }) {
  const say = words();
  const showOldState = () => {
    dismissFailure({ allowStale: true });
    if (lacksProof) reload();
  };
  const accept = () => {
    acceptRestart(thisNode(), pinnedPolicy() ?? "");
    // Reloading also discards the names and proofs that were read before the restart.
    location.reload();
  };
  return (
    <>
      <PageHeader title={say[reason].title} />
      <Banner tone="down">
        <p>{say[reason].cause}</p>
        {provenMs !== undefined && <p>{say.lastProven(moment(provenMs))}</p>}
        <p>{say[reason].remedy}</p>
      </Banner>
      <div class="actions">
        <Button kind="primary" onClick={() => retry(reload)}>
          {componentWords().tryAgain}
        </Button>
        {reason === "stale" && <Button onClick={showOldState}>{say.viewOldState}</Button>}
      </div>
      {reason === "restarted" && (
        <ConfirmedButton condition={say.restartConfirmed} onClick={accept}>
          {say.acceptRestart}
        </ConfirmedButton>
      )}
    </>
  );
}

/** Precedes every page while the reader views old state. */
export function OldState({ reload }: Props) {
  const say = words();
  const end = <Button onClick={() => retry(reload)}>{say.viewCurrentState}</Button>;
  return (
    <Banner tone="warning" title={say.oldState} actions={end}>
      {say.oldStateWhy}
    </Banner>
  );
}
