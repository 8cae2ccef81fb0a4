import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { FileField } from "../../components/FileField.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { TextForm } from "../../identity/TextForm.tsx";
import { words } from "./words.ts";

/** Asks for a certificate's number or a data file. `unknown` is a number that was not found. */
export function Check({ unknown = "" }: { unknown?: string }) {
  const say = words();
  const check = async (typed: string) => {
    // Chinese input methods produce full-width characters.
    const number = typed.normalize("NFKC").replaceAll(/\s/g, "").toUpperCase();

    if (number) location.hash = to("certificate", number);
    return number ? undefined : say.numberMissing;
  };
  return (
    <div class="stack narrow">
      <PageHeader title={say.check}>{say.checkSummary}</PageHeader>
      {unknown && (
        <Banner
          tone="down"
          title={say.unknown}
          actions={<Button href={to("find", unknown)}>{say.search}</Button>}
        >
          <p>{say.unknownHow}</p>
          <p>{say.unverifiedResult}</p>
        </Banner>
      )}
      <Section title={say.byNumber}>
        <TextForm
          submit={say.submit}
          label={say.number}
          hint={say.numberHint}
          initial={unknown}
          send={check}
        />
      </Section>
      <Section title={say.byFile}>
        <FileField />
      </Section>
    </div>
  );
}
