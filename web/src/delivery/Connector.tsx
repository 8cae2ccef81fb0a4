import { connectorOrigin, LedgerError } from "circula";
import { useState } from "preact/hooks";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { TextForm } from "../identity/TextForm.tsx";
import { Actions } from "./Actions.tsx";
import { accessRows, type PanelProps } from "./rows.tsx";
import { words } from "./words.ts";

/** An entered address is not stored, because other local files can write to this page's storage. */
export function Connector({
  of: entitlement,
  proven,
  isFolder,
}: PanelProps & { isFolder: boolean | undefined }) {
  const say = words();
  const [url, setUrl] = useState(proven);
  const [isEditing, setEditing] = useState(false);
  const edit = () => setEditing(true);
  if (isEditing) {
    const send = async (typed: string) => {
      try {
        setUrl(connectorOrigin(typed.normalize("NFKC")));
        return void setEditing(false);
      } catch (fault) {
        if (!(fault instanceof LedgerError)) throw fault;
        return say.badAddress;
      }
    };
    const texts = { submit: say.useAddress, label: say.connectorAddress, hint: say.addressHint };
    return <TextForm {...texts} initial={url ?? ""} send={send} onCancel={() => setEditing(false)} />;
  }
  // Metering starts without a delivery, so only the listing can name its connector.
  if (!url && !entitlement.api.units_max) {
    return (
      <>
        <p>{say.noConnector}</p>
        <Facts rows={accessRows(entitlement)} />
        <div class="actions">
          <Button onClick={edit}>{say.enterAddress}</Button>
        </div>
      </>
    );
  }
  const address = (
    <>
      <div class="row">
        {url && <code>{url}</code>}
        <Button kind="link" onClick={edit}>
          {url ? say.change : say.enterAddress}
        </Button>
      </div>
      <div class="quiet">{url ? (url === proven ? say.proven : say.entered) : say.noApiConnector}</div>
    </>
  );
  return <Actions of={entitlement} url={url ?? ""} address={address} isFolder={isFolder} />;
}
