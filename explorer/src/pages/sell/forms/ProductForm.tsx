import { objectText } from "circula";
import { to } from "../../../address.ts";
import { share } from "../../../amount.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { EmptyState } from "../../../components/EmptyState.tsx";
import { Section } from "../../../components/Layout.tsx";
import { Table } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import type { Values } from "../../../forms/model.ts";
import { readForm } from "../../../forms/read_form.ts";
import { readValues } from "../../../forms/read_values.ts";
import { formSpec } from "../../../forms/spec.ts";
import { nameColumn } from "../../../ledger/columns.tsx";
import { gradeOf, type Title } from "../../../ledger/holdings.ts";
import { statusColumn } from "../../../ledger/Status.tsx";
import { stateOf } from "../../../ledger/titles.ts";
import { useLoaded } from "../../../loaded.ts";
import type { Progress } from "../progress.ts";
import { words as flowWords } from "../words.ts";
import { personalInformation } from "./DataForm.tsx";
import { GuidedForm, type Reading, withQuestions } from "./GuidedForm.tsx";
import { LoweredNotice } from "./LoweredNotice.tsx";
import type { StageProps } from "./props.ts";
import { loadDerived, loadSources, type Source } from "./sources.ts";
import { words } from "./words.ts";

const path = (name: string) => `register.description.${name}`;
const sourcesMax = 16;

export function ProductForm(props: StageProps) {
  const { seller, progress } = props;
  const id = progress?.title.id;
  const loaded = useLoaded(
    (signal) => Promise.all([loadSources(seller, signal), id ? loadDerived(seller.oid, id, signal) : []]),
    [id],
  );
  const say = words();
  const register = (
    <Button kind="primary" href={to("sell")}>
      {flowWords().stages.data}
    </Button>
  );
  return (
    <Answer of={loaded} isPart>
      {([sources, derived]) => (
        <>
          {derived.length > 0 && (
            <Table<Title>
              caption={say.derived}
              rows={derived}
              pageSize={5}
              columns={[
                nameColumn(flowWords().product, "sell", (title) => title),
                statusColumn((title) => stateOf(title, seller.nowMs)),
              ]}
            />
          )}
          {progress && !sources.some((source) => source.id === id) ? (
            <>
              <Banner tone="info">{say.notUsable}</Banner>
              <RoyaltyIncome {...progress} />
            </>
          ) : sources.length > 0 ? (
            <Questions {...props} sources={sources} />
          ) : (
            <Section>
              <EmptyState title={say.noSources} action={register}>
                {say.noSourcesHint}
              </EmptyState>
            </Section>
          )}
        </>
      )}
    </Answer>
  );
}

function Questions({ seller, progress, sources, onSigned }: StageProps & { sources: readonly Source[] }) {
  const say = words();
  const form = formSpec("product", { by: seller.oid });
  const label = ({ name, certificate, through }: Source) =>
    [name, through !== "right" && say.licensed, certificate].filter(Boolean).join(" · ");
  const spec = withQuestions(form, {
    [path("title")]: { caption: say.productName },
    [path("kind")]: {},
    chosen: {
      caption: say.source,
      hint: say.sourceHint(sourcesMax),
      required: true,
      repeated: true,
      sorted: true,
      source: { list: () => sources.map((source) => [source.id, label(source)]) },
    },
    [path("process")]: { caption: say.process, hint: say.processHint },
    [path("unit")]: { hint: say.unitHint },
    [path("personal_information")]: personalInformation(seller.rules),
    [path("grade")]: { prominent: false, default: "", hint: say.gradeHint },
    [path("inputs")]: { when: () => false },
  });
  const selected = ({ chosen }: Values) =>
    sources.filter(({ id }) => Array.isArray(chosen) && chosen.includes(id));

  async function read(values: Values): Promise<Reading> {
    const { parsed, errors } = await readValues(spec, values);
    if (Object.keys(errors).length > 0) return { errors };
    const inputs = selected(values);
    if (inputs.length > sourcesMax) return { errors: { chosen: say.tooManySources(sourcesMax) } };
    const least = Math.max(...inputs.map(gradeOf));
    const grade = Number(parsed[path("grade")] ?? least);
    if (grade < least && seller.rules < 3) return { errors: { [path("grade")]: say.gradeTooLow(least) } };
    return readForm(form, {
      ...values,
      [path("grade")]: String(grade),
      [path("inputs")]: inputs.map(({ id, version, through }) => ({
        subject: id,
        version: version?.toString(),
        basis: through === "right" ? "right" : "licence",
      })),
    });
  }
  const first = sources.find(({ id }) => id === progress?.title.id);
  const initial = {
    chosen: [first?.id],
    [path("kind")]: "dataset",
    [path("title")]: first?.name,
    [path("personal_information")]: first?.fields.description?.personal_information,
  };
  return (
    <GuidedForm
      stage="product"
      {...{ spec, initial, read }}
      feedback={(values) => [
        selected(values).map((source) => <LicenceNotice {...source} />),
        seller.rules >= 3 && (
          <LoweredNotice
            sources={selected(values)}
            grade={values[path("grade")]}
            level={values[path("personal_information")]}
          />
        ),
      ]}
      aside={() => progress && <RoyaltyIncome {...progress} />}
      onSigned={(id) => onSigned(objectText("product", id))}
    />
  );
}

function LicenceNotice({ name, through, royaltyPpm }: Source) {
  const say = words();
  const title = <UserText text={name} most={80} />;
  if (through === "purchase")
    return (
      <Banner tone="warning" title={title}>
        {say.revealsPurchase}
      </Banner>
    );
  return royaltyPpm ? (
    <Banner tone="info" title={title}>
      {say.owesRoyalty(share(royaltyPpm))}
    </Banner>
  ) : null;
}

function RoyaltyIncome({ title, agreement }: Progress) {
  const say = words();
  return (
    <Section title={say.royalties}>
      <p>{agreement ? say.royaltiesAgreed : say.royaltiesHint}</p>
      <div class="actions">
        <Button href={to("sell", title.id, { stage: "split" })}>
          {agreement ? flowWords().changeSplit : say.splitRoyalties}
        </Button>
      </div>
    </Section>
  );
}
