// Takes wrong data back from the host: published revisions, and uploads that none uses.
import { deleteUploads, type Hosting, withdrawRevisions } from "circula";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Field, TextInput } from "../components/Field.tsx";
import { Select } from "../components/FilterBar.tsx";
import { Form } from "../components/Form.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { UnlockKeys } from "../identity/UnlockKeys.tsx";
import { revisionText } from "../ledger/deal/revision_text.ts";
import { asHostFault, HostProblem } from "./HostProblem.tsx";
import { type Host, hostClient, publishingKey } from "./host.ts";
import { words } from "./words.ts";

/** Runs one request at a time, each of which returns the next notice. */
function useRequests() {
  const say = words();
  const [notice, setNotice] = useState<ComponentChildren>();
  const [isBusy, setBusy] = useState(false);
  const cancel = <Button onClick={() => setNotice(undefined)}>{say.cancel}</Button>;
  async function run(request: () => Promise<ComponentChildren>): Promise<void> {
    if (!publishingKey()) return setNotice(<UnlockKeys actions={cancel} onUnlocked={() => run(request)} />);
    setNotice(undefined);
    setBusy(true);
    setNotice(await request().catch((fault) => <HostProblem fault={asHostFault(fault)} />));
    setBusy(false);
  }
  const question = (title: string, why: string, label: string, request: () => Promise<ComponentChildren>) => {
    const confirm = (
      <Button kind="danger" onClick={() => run(request)}>
        {label}
      </Button>
    );
    return (
      <Banner tone="warning" title={title} actions={[confirm, cancel]}>
        {why}
      </Banner>
    );
  };
  return { notice, setNotice, isBusy, run, question };
}

interface WithdrawProps extends Pick<Hosting, "revisions"> {
  readonly host: Host;
  readonly product: string;
  readonly onWithdrawn: () => void;
}

export function Withdraw({ host, product, revisions, onWithdrawn }: WithdrawProps) {
  const say = words();
  const { notice, isBusy, run, question } = useRequests();
  const [path, setPath] = useState("");
  const [chosen, setChosen] = useState(0);
  const revision = (revisions.find(({ n }) => n === chosen) ?? revisions[0])?.n;
  if (!revision) return <>{notice}</>;
  const which = path ? { path } : { revision };
  const withdraw = async () => {
    const withdrawn = await withdrawRevisions(hostClient(host, product), which);
    onWithdrawn();
    return (
      <Banner tone="valid" title={say.withdrawn(withdrawn.join(", "))}>
        {say.afterWithdrawal}
      </Banner>
    );
  };
  const review = async () => {
    const found = await withdrawRevisions(hostClient(host, product), which, { dryRun: true });
    return question(say.withdrawThese(found.join(", ")), say.withdrawWhy, say.withdraw, withdraw);
  };
  return (
    <>
      <Disclosure title={say.withdrawData}>
        <Form submit={say.continue} isBusy={isBusy} onSubmit={() => run(review)}>
          <Field label={say.wrongFile} hint={say.wrongFileHint} optional>
            <TextInput maxLength={1000} value={path} onText={setPath} />
          </Field>
          {!path && (
            <Select
              label={say.revision}
              value={String(revision)}
              options={revisions.map((one) => [String(one.n), revisionText(one)])}
              onChange={(n) => setChosen(Number(n))}
            />
          )}
        </Form>
      </Disclosure>
      {notice}
    </>
  );
}

interface DeleteProps {
  readonly host: Host;
  readonly seller: string;
  readonly onDeleted: () => void;
  readonly children: ComponentChildren;
}

export function DeleteUploads({ host, seller, onDeleted, children }: DeleteProps) {
  const say = words();
  const { notice, setNotice, isBusy, question } = useRequests();
  const remove = () => deleteUploads(hostClient(host, seller)).then(() => void onDeleted());
  const ask = () => setNotice(question(say.deleteUploads, say.deleteUploadsWhy, say.deleteNow, remove));
  return (
    <>
      <p>
        {children}{" "}
        <Button kind="link" disabled={isBusy} onClick={ask}>
          {say.deleteUploads}
        </Button>
      </p>
      {notice}
    </>
  );
}
