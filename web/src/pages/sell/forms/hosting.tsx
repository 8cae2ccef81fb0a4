// The application's data at a hosting exchange: its upload, its mandate and its first revision.
import { useState } from "preact/hooks";
import { Banner } from "../../../components/Banner.tsx";
import { Option } from "../../../components/Form.tsx";
import { Section } from "../../../components/Layout.tsx";
import type { Values } from "../../../forms/model.ts";
import { textOf } from "../../../forms/values.ts";
import { asHostFault } from "../../../hosting/HostProblem.tsx";
import { type Host, publish } from "../../../hosting/host.ts";
import { Upload, type Uploaded, UploadedFacts } from "../../../hosting/Upload.tsx";
import { DeleteUploads } from "../../../hosting/Withdraw.tsx";
import { words } from "../../../hosting/words.ts";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { readCount } from "../../../numbers.ts";
import { isTable } from "../../../sample/suggested.ts";
import type { Entries } from "../../../selling/saved.ts";
import { isHostable } from "../hostable.ts";

const allowsHosting = (values: Values | undefined, prefix: string) =>
  isHostable(
    Number(readCount(textOf(values?.[`${prefix}.grade`]))),
    values?.[`${prefix}.personal_information`],
  );

/** `uploaded` is undefined unless the application's entries allow hosting. */
export function useHosting(
  host: Host | undefined,
  seller: string,
  edits: Entries,
  saved: Uploaded | undefined,
) {
  const say = words();
  const [value, setValue] = useState(saved);
  const [file, setFile] = useState<File>();
  const change = (next: Uploaded | undefined, files?: ReadonlyMap<string, File>) => {
    setValue(next);
    setFile([...(files?.values() ?? [])].find(isTable));
  };
  const [isUploading, setUploading] = useState(false);
  // The exchange can read an upload at once.
  const [isDeclared, setDeclared] = useState(saved !== undefined);
  const isAllowed =
    allowsHosting(edits.data, "description") && allowsHosting(edits.product, "register.description");
  const section = host && (
    <Section title={say.title}>
      {isAllowed ? (
        <>
          <p>{say.offer(<Organisation oid={host.exchange} />)}</p>
          {!value && !isUploading && (
            <Option checked={isDeclared} onChange={setDeclared}>
              {say.declaration}
            </Option>
          )}
          {(isDeclared || value) && (
            <Upload host={host} subject={seller} value={value} onChange={change} onBusy={setUploading} />
          )}
        </>
      ) : (
        <Banner tone={value ? "warning" : "info"}>
          <p>{say.notHosted}</p>
          {value && (
            <DeleteUploads {...{ host, seller }} onDeleted={() => change(undefined)}>
              {say.alreadyUploaded}
            </DeleteUploads>
          )}
        </Banner>
      )}
    </Section>
  );
  return { section, isUploading, file, uploaded: host && isAllowed ? value : undefined };
}

/** False on a failure. The product's page then offers the saved data for publication, and explains a refusal. */
export async function publishFirst(host: Host, product: string, uploaded: Uploaded): Promise<boolean> {
  try {
    await publish(host, product, uploaded);
    return true;
  } catch (fault) {
    asHostFault(fault);
    return false;
  }
}

/** Precedes the listing's review, because a revision is not a record. */
export const FirstRevision = ({ of }: { of: Uploaded }) => (
  <Banner tone="info" title={words().withListing}>
    <UploadedFacts of={of} />
    <p>{words().mandateScope}</p>
  </Banner>
);
