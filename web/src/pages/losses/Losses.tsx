// Members hand in the receipts of records that a restart has lost, and the portal's operator answers them.
import { recordTypes } from "circula";
import { recordLabel } from "circula/internal";
import { useState } from "preact/hooks";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button, FileButton } from "../../components/Button.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { hasPortal } from "../../documents/with_portal.tsx";
import { downloadFile } from "../../download.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import { language } from "../../language.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { askPortal, fetchFromPortal, noPortal, type Portal, portalFor } from "../../portal/client.ts";
import type { LostRecord } from "../../portal/types.ts";
import { moment } from "../../time.ts";
import { words } from "./words.ts";

const path = "/v1/lost-records";

async function load(signal: AbortSignal) {
  const portal = await portalFor();
  if (!portal && (await hasPortal())) throw noPortal();
  return {
    own: portal && { portal, ...(await askPortal<{ records: LostRecord[] }>(portal, path, { signal })) },
  };
}

export default membersOnly(({ who }) => {
  const say = words();
  const loaded = useLoaded(load, []);
  return (
    <>
      <PageHeader title={say.title} />
      <Answer of={loaded} isPart>
        {({ own }) =>
          own ? (
            <>
              <Receipts {...own} isOperator={own.portal.operator === who.oid} onChanged={loaded.again} />
              {own.portal.operator === who.oid && own.portal.site && <Members portal={own.portal} />}
            </>
          ) : (
            <Banner tone="info">{say.noPortal}</Banner>
          )
        }
      </Answer>
    </>
  );
});

interface ReceiptsProps {
  readonly portal: Portal;
  readonly records: readonly LostRecord[];
  readonly isOperator: boolean;
  readonly onChanged: () => void;
}

function typeOf({ type }: LostRecord): string {
  const name = recordTypes.find((one) => one.type === type)?.name;
  return name ? recordLabel(language(), name) : String(type);
}

function Receipts({ portal, records, isOperator, onChanged }: ReceiptsProps) {
  const say = words();
  const { attempt, isBusy, problem } = useAttempt();
  const [open, setOpen] = useState<LostRecord>();
  const [answer, setAnswer] = useState("");
  const handIn = async (files: readonly File[]) => {
    for (const body of files) await askPortal(portal, path, { body }).then(onChanged);
  };
  const download = async ({ record }: LostRecord) =>
    downloadFile(
      `${record.slice(0, 12)}.receipt.json`,
      await (await fetchFromPortal(portal, `${path}/${record}`)).blob(),
    );
  const send = async () => {
    await askPortal(portal, `${path}/${open?.record}`, { json: { answer } });
    setOpen(undefined);
    setAnswer("");
    onChanged();
  };
  const showAnswer = (one: LostRecord) => {
    if (one.answer) return <UserText text={one.answer} />;
    return isOperator ? <Button onClick={() => setOpen(one)}>{say.answerNow}</Button> : say.waiting;
  };
  return (
    <>
      <p>{isOperator ? say.forOperator : say.forMember}</p>
      <div class="actions">
        <FileButton multiple accept=".json" onFiles={(files) => attempt(() => handIn(files))}>
          {say.choose}
        </FileButton>
      </div>
      {problem && <Problem problem={problem} />}
      {open && (
        <Form submit={say.sendAnswer} isBusy={isBusy} onSubmit={() => attempt(send)}>
          <Field label={say.answer} hint={`${typeOf(open)} · ${moment(open.signed_ms)}`}>
            <TextInput maxLength={160} value={answer} onText={setAnswer} />
          </Field>
        </Form>
      )}
      <Table<LostRecord>
        caption={say.receipts}
        rows={records}
        empty={say.none}
        columns={[
          {
            title: say.record,
            show: (one) => (
              <Button kind="link" onClick={() => attempt(() => download(one))}>
                {typeOf(one)}
              </Button>
            ),
          },
          { title: say.signed, show: ({ signed_ms }) => moment(signed_ms) },
          { title: say.handedIn, show: ({ oid }) => <Organisation oid={oid} /> },
          { title: say.answer, show: showAnswer },
        ]}
      />
    </>
  );
}

function Members({ portal }: { portal: Portal }) {
  const say = words();
  type Member = { oid: string; has_notices: boolean };
  const loaded = useLoaded(
    (signal) => askPortal<{ members: Member[] }>(portal, "/v1/members-without-account", { signal }),
    [],
  );
  return (
    <Answer of={loaded} isPart>
      {({ members }) => (
        <Table<Member>
          caption={say.withoutAccount}
          rows={members}
          empty={say.none}
          columns={[
            { title: say.organisation, show: ({ oid }) => <Organisation oid={oid} /> },
            { title: say.nextStep, show: ({ has_notices }) => (has_notices ? say.getsNotices : say.unknown) },
          ]}
        />
      )}
    </Answer>
  );
}
