import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { hasCode } from "../../../api.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Option } from "../../../components/Form.tsx";
import { Problem } from "../../../components/Problem.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { canSignHere } from "../../../connection.ts";
import { createRun, maxRunPayouts } from "../../../funds/payment_runs.ts";
import { useKeyNames } from "../../../identity/key_names.ts";
import { useUnlockedKeys } from "../../../identity/keys.ts";
import { UnlockKeys } from "../../../identity/UnlockKeys.tsx";
import { useAttempt } from "../../../identity/use_attempt.ts";
import { useLoaded } from "../../../loaded.ts";
import { moment } from "../../../time.ts";
import { type BankVenue, loadRunRows, type RunRow } from "./load.ts";
import { RunTable } from "./RunTable.tsx";
import { saveRun } from "./run_file.ts";
import { words } from "./words.ts";

/** The next run of one bank account, its earlier runs that await confirmation, and the payouts that none can contain. */
export function VenueRuns({ venue }: { venue: BankVenue }) {
  const say = words();
  const keys = useUnlockedKeys();
  const names = useKeyNames(venue.bank);
  const loaded = useLoaded((signal) => loadRunRows(venue, signal), [keys]);
  const [checked, setChecked] = useState(false);
  const [result, setResult] = useState<"saved" | "changed">();
  const { attempt, isBusy, problem } = useAttempt();
  const isDue = ({ account, state }: RunRow) =>
    account && (state.status === "none" || (checked && state.status === "unknown"));

  /** The page may have been open for hours, so the file contains only rows that pass every check again. */
  async function save(shown: readonly RunRow[], copyOfMs?: number): Promise<"saved" | "changed"> {
    const ids = shown.map(({ task }) => task.id);
    const now = await loadRunRows(venue, new AbortController().signal);
    const rows = now?.rows.filter(
      (row) => ids.includes(row.task.id) && (copyOfMs ? row.account : isDue(row)),
    );
    if (!now || rows?.length !== ids.length) return "changed";
    try {
      saveRun(rows, copyOfMs ?? (await createRun(now.portal, ids, checked)), Boolean(copyOfMs));
      return "saved";
    } catch (fault) {
      if (hasCode(fault, "E_STATE")) return "changed";
      throw fault;
    }
  }
  const download = (rows: readonly RunRow[], copyOfMs?: number) =>
    rows.length > 0 && (
      <Button
        kind={copyOfMs ? undefined : "primary"}
        icon={Download}
        disabled={isBusy}
        onClick={() => {
          setResult(undefined);
          void attempt(async () => setResult(await save(rows, copyOfMs).finally(loaded.again)));
        }}
      >
        {copyOfMs ? say.downloadCopy : say.downloadRun}
      </Button>
    );

  const tables = (rows: readonly RunRow[]) => {
    const due = rows.filter(isDue);
    const next = due.slice(0, maxRunPayouts);
    const leftOut = rows.filter((row) => !isDue(row) && row.state.status !== "in_run");
    const runs = Map.groupBy(
      rows.filter(({ state }) => state.status === "in_run"),
      ({ state }) => Number(state.run_ms),
    );
    const captionOf = (runMs: number, by = "") => {
      const name = names.get(by);
      const title = keys.some(({ key }) => key === by) ? say.ownRun : say.otherRun;
      return [title(moment(runMs)), name && [" · ", <UserText text={name} />]];
    };
    return (
      <>
        {rows.some(({ state }) => state.status === "unknown") && (
          <Banner tone="warning" title={say.restored}>
            <p>{say.restoredWhy}</p>
            <Option checked={checked} onChange={setChecked}>
              {say.notTransferred}
            </Option>
          </Banner>
        )}
        <RunTable caption={say.due} rows={next} actions={download(next)} hasTotal />
        {due.length > next.length && <p>{say.more(maxRunPayouts, due.length - next.length)}</p>}
        {leftOut.length > 0 && <RunTable caption={say.leftOut} rows={leftOut} />}
        {Array.from(runs, ([runMs, run]) => (
          <RunTable
            key={runMs}
            caption={captionOf(runMs, run[0]?.state.key)}
            rows={run}
            hasTotal
            actions={download(
              run.filter(({ account }) => account),
              runMs,
            )}
          />
        ))}
        {runs.size > 0 && (
          <Banner
            tone="info"
            actions={
              <Button href={to("import", "deposits", { exchange: venue.exchange })}>
                {say.importStatement}
              </Button>
            }
          >
            {say.afterRun}
          </Banner>
        )}
        <p class="quiet">{say.covers}</p>
      </>
    );
  };

  if (loaded.problem?.code === "E_ROLE")
    return (
      <>
        <Banner tone="info">{say.needsFinance}</Banner>
        {canSignHere && <UnlockKeys />}
      </>
    );
  return (
    <>
      {problem && <Problem problem={problem} />}
      {result && <Banner tone={result === "saved" ? "valid" : "warning"}>{say.results[result]}</Banner>}
      <Answer of={loaded} isPart>
        {(found) =>
          found ? (
            tables(found.rows)
          ) : (
            <Banner
              tone="warning"
              title={say.noPortal}
              actions={<Button href={to("tasks", { action: "pay" })}>{say.viewTasks}</Button>}
            >
              {say.noPortalWhy}
            </Banner>
          )
        }
      </Answer>
    </>
  );
}
