// The details of a member's bank account, for the settlement bank that confirms it or pays to it.

import type { Shape } from "circula";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Answer } from "../../../components/Answer.tsx";
import { Badge } from "../../../components/Badge.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { FileButton } from "../../../components/Button.tsx";
import { Facts } from "../../../components/Facts.tsx";
import { UserText } from "../../../components/UserText.tsx";
import type { AccountAt } from "../../../funds/address.ts";
import {
  type BankAccount,
  fetchDetails,
  fieldsIn,
  matchesAccount,
  maxDetailsBytes,
  normalised,
  type SaltedDetails,
} from "../../../funds/bank_details.ts";
import { words as fundsWords } from "../../../funds/words.ts";
import { readText } from "../../../identity/input.ts";
import { findOrganisation } from "../../../joining/application.ts";
import { readSubject } from "../../../ledger/queries.ts";
import { useLoaded } from "../../../loaded.ts";
import { AllProofs } from "../../../proof/AllProofs.tsx";
import { valueProof } from "../../../proof/same.ts";
import { words as taskWords } from "../../../tasks/form/words.ts";

interface Props {
  readonly payee: string;
  readonly at: AccountAt;
  readonly account: BankAccount;
  /** Shown only with details that match the account. */
  readonly children?: ComponentChildren;
}

async function readFiles(files: readonly File[]): Promise<SaltedDetails> {
  const read = async (isSalt: boolean) => {
    const file = files.find(({ name }) => name.endsWith(".salt") === isSalt);
    return (file && (await readText(file, maxDetailsBytes))) ?? "";
  };
  return { text: await read(false), salt: (await read(true)).trim() };
}

export function BankDetails({ payee, at, account, children }: Props) {
  const say = taskWords().bankDetails;
  const digest = account.account?.digest ?? "";
  const loaded = useLoaded((signal) => fetchDetails(payee, at, digest, signal), [digest]);
  const name = useLoaded((signal) => findOrganisation(payee, signal), [payee]).value?.profile?.name;
  const [chosen, setChosen] = useState<SaltedDetails>();
  const details = chosen ?? loaded.value;
  if (details && matchesAccount(details, account)) {
    const { holder, accountBank, number } = fundsWords();
    const fields = fieldsIn(details.text);
    const text = (value = "") => value && <UserText text={value} most={maxDetailsBytes} />;
    return (
      <>
        <Facts
          rows={[
            [holder, text(fields?.holder)],
            [accountBank, text(fields?.bank)],
            [number, text(fields?.number)],
            [taskWords().details, !fields && text(details.text)],
          ]}
        />
        <p>
          <Badge tone="valid">{say.matches}</Badge>
        </p>
        {fields && name && normalised(fields.holder) !== normalised(name) && (
          <Banner tone="warning">{say.otherHolder}</Banner>
        )}
        {children}
      </>
    );
  }
  return (
    <>
      {details ? (
        <Banner tone="down">{say.differs}</Banner>
      ) : (
        <Answer of={loaded} isPart>
          {() => <p>{say.missing}</p>}
        </Answer>
      )}
      {(details !== undefined || loaded.problem) && (
        <div class="actions">
          <FileButton multiple onFiles={async (files) => setChosen(await readFiles(files))}>
            {say.chooseFiles}
          </FileButton>
        </div>
      )}
    </>
  );
}

/** The transfer precedes the review, so the payout's digest of the account is proven here. */
export function PayoutDetails({ subject, lastFour }: { subject: string; lastFour: string }) {
  return (
    <Answer of={useLoaded((signal) => readSubject<Shape<"PayoutState">>(subject, signal), [subject])} isPart>
      {(payout) => (
        <>
          <BankDetails
            payee={payout.fields.payee}
            at={payout.fields}
            account={{ account: payout.fields.account ?? {}, last_four: lastFour }}
          />
          <AllProofs of={[valueProof(payout)]} />
        </>
      )}
    </Answer>
  );
}
