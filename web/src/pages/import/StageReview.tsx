import { type LedgerRecord, missingSigners, recordSentence, toHex } from "circula";
import { count } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Columns, Disclosure, Section } from "../../components/Layout.tsx";
import { Loading } from "../../components/Loading.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Table } from "../../components/Table.tsx";
import { canSignHere } from "../../connection.ts";
import type { SigningContext } from "../../draft/context.ts";
import { useSigningKeys } from "../../draft/own_keys.ts";
import { useProvenState } from "../../draft/prove_names.ts";
import { Records } from "../../draft/review/Records.tsx";
import { Signers } from "../../draft/review/Signers.tsx";
import type { BankLine } from "../../draft/transfers/lines.ts";
import TransferTable from "../../draft/transfers/TransferTable.tsx";
import { transferKinds } from "../../draft/transfers/transfer.ts";
import { words as draftWords } from "../../draft/words.ts";
import { AppSteps } from "../../identity/app_steps/AppSteps.tsx";
import { useKeyNames } from "../../identity/key_names.ts";
import { UnlockKeys } from "../../identity/UnlockKeys.tsx";
import { language } from "../../language.ts";
import { useLoaded } from "../../loaded.ts";
import { importWord } from "./definition.ts";
import type { Stage } from "./stages.ts";
import { type StageRows, signedAmounts, Totals } from "./Totals.tsx";
import { words } from "./words.ts";

interface Props {
  readonly stage: Stage;
  readonly rows: StageRows | undefined;
  /** Those of the signer's own statement. */
  readonly lines: readonly BankLine[] | undefined;
  /** The other signers get requests instead of files. */
  readonly asks: boolean;
  readonly context: SigningContext;
  readonly onConfirm: () => void;
}

const pageSize = 5;

/** One confirmation for all records of a stage. They are shown as decoded from the bytes to be signed. */
export function StageReview({ stage: { name, drafts }, rows, lines, asks, context, onConfirm }: Props) {
  const say = words();
  const { actions, cannotSign, unlock, unlockToSign } = draftWords();
  const unlocked = useSigningKeys().map(({ key }) => key);
  const isStatement = transferKinds.some((kind) => kind === name);
  const state = useProvenState(
    drafts.flatMap(({ records }) => (isStatement ? records : records.slice(0, pageSize))),
  );
  const records = drafts.flatMap((draft) => draft.records);
  const oids = new Map(drafts.flatMap((draft) => [...draft.oids]));
  const missing = drafts.flatMap(missingSigners);
  const awaited = missing.filter((key) => !unlocked.includes(key));
  const action =
    awaited.length === 0
      ? actions.signAndSubmit
      : awaited.length < missing.length && (asks ? actions.request : actions.sign);
  const canUnlock = canSignHere && awaited.some((key) => oids.get(key) === context.oid);
  const totals = useLoaded((signal) => signedAmounts(records, signal), []);
  const names = useKeyNames(context.oid);
  const [first] = drafts;
  if (totals.problem) return <Problem problem={totals.problem} />;
  if (!first || !state || !totals.value) return <Loading />;
  const signers = (
    <Signers
      draft={{ ...first, records, oids }}
      state={state}
      missing={missing}
      unlocked={unlocked}
      names={names}
      showsDeadline={awaited.length > 0}
    />
  );
  return (
    <Columns side={signers}>
      {isStatement ? (
        <TransferTable caption={importWord("stages", name)} records={records} state={state} lines={lines} />
      ) : (
        <Table
          caption={importWord("stages", name)}
          file={`import-${name}`}
          rows={records}
          rowKey={({ id }) => toHex(id)}
          pageSize={pageSize}
          columns={[
            {
              title: say.record,
              show: (record) => <OneRecord record={record} />,
              csv: (record) => recordSentence(record, { language: language() }) ?? "",
            },
          ]}
        />
      )}
      <Section title={say.toSign(count(records.length))}>
        <Totals signed={isStatement ? undefined : totals.value} rows={rows} />
        {action ? (
          <>
            <p class="quiet">
              {say.coversAll}
              <br />
              {action.effect}
            </p>
            <div class="actions confirmation">
              <Button kind="primary" onClick={onConfirm}>
                {action.label}
              </Button>
            </div>
          </>
        ) : (
          <Banner tone="info" title={canSignHere ? say.noKey : cannotSign}>
            {canSignHere ? unlockToSign : say.useApp}
            {!canSignHere && <AppSteps />}
          </Banner>
        )}
        {canUnlock && (
          <Disclosure title={unlock} open={!action}>
            <UnlockKeys />
          </Disclosure>
        )}
      </Section>
    </Columns>
  );
}

function OneRecord({ record }: { record: LedgerRecord }) {
  const state = useProvenState([record]);
  return state ? <Records records={[record]} state={state} /> : <>…</>;
}
