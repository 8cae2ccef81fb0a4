import { connectorOrigin, LedgerError } from "circula";
import { useState } from "preact/hooks";
import { Button } from "../components/Button.tsx";
import { Field } from "../components/Field.tsx";
import { Form } from "../components/Form.tsx";
import { Actions } from "./Actions.tsx";
import type { PanelProps } from "./rows.tsx";
import { words } from "./words.ts";

/** An entered address is not stored, because other local files can write to this page's storage. */
export function Connector({ of: entitlement, proven }: PanelProps) {
  const say = words();
  const [url, setUrl] = useState(proven);
  const [isEditing, setEditing] = useState(false);
  const edit = () => setEditing(true);
  if (isEditing) {
    const finish = (entered = url) => {
      setUrl(entered);
      setEditing(false);
    };
    return <AddressForm initial={url ?? ""} onDone={finish} />;
  }
  if (!url) {
    return (
      <>
        <p>{say.noConnector}</p>
        <div class="actions">
          <Button onClick={edit}>{say.enterAddress}</Button>
        </div>
      </>
    );
  }
  const address = (
    <>
      <div class="row">
        <code>{url}</code>
        <Button kind="link" onClick={edit}>
          {say.changeAddress}
        </Button>
      </div>
      <div class="quiet">{url === proven ? say.proven : say.entered}</div>
    </>
  );
  return <Actions of={entitlement} url={url} address={address} />;
}

function AddressForm({ initial, onDone }: { initial: string; onDone: (url?: string) => void }) {
  const say = words();
  const [typed, setTyped] = useState(initial);
  const [error, setError] = useState<string>();
  const submit = () => {
    try {
      onDone(connectorOrigin(typed.normalize("NFKC").trim()));
    } catch (fault) {
      if (!(fault instanceof LedgerError)) throw fault;
      setError(say.badAddress);
    }
  };
  return (
    <Form
      submit={say.useAddress}
      onSubmit={submit}
      actions={<Button onClick={() => onDone()}>{say.cancel}</Button>}
    >
      <Field label={say.address} hint={say.addressHint} error={error}>
        <input maxLength={500} value={typed} onInput={(event) => setTyped(event.currentTarget.value)} />
      </Field>
    </Form>
  );
}
