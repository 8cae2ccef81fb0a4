import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { type PageProps, to } from "../../address.ts";
import { share } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SignInRequired } from "../../components/Problem.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { dayColumn, textColumn, titleColumn } from "../../ledger/columns.tsx";
import { Purposes } from "../../ledger/deal/Purposes.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { priceCap } from "../../ledger/operation/price_cap.ts";
import { type OperationFields, publicPurposes } from "../../ledger/operation/terms.ts";
import { words as commonWords } from "../../ledger/operation/words.ts";
import { useLoaded } from "../../loaded.ts";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { valueProof } from "../../proof/same.ts";
import { day } from "../../time.ts";
import { loadOperation, type OperationPage } from "./load.ts";
import { endMs, Stage } from "./Stage.tsx";
import { words } from "./words.ts";
import { Years } from "./Years.tsx";

const YearReport = lazy(() => import("./YearReport.tsx"));

/** "#/operation/op-…", and at "…/2026" that year's report. */
export default function Operation({ path: [id = "", year = ""], who }: PageProps) {
  const loaded = useLoaded((signal) => loadOperation(id, who !== undefined, signal), [id, who?.oid]);
  return (
    <Answer of={loaded}>
      {(page) => {
        if (!/^[2-9]\d{3}$/.test(year)) return <Overview page={page} who={who} />;
        return who ? (
          <YearReport key={year} page={page} year={Number(year)} reader={who.oid} />
        ) : (
          <SignInRequired />
        );
      }}
    </Answer>
  );
}

interface Props {
  readonly page: OperationPage;
  readonly who: Who | undefined;
}

function Overview({ page, who }: Props) {
  const { operation, grants, products, years = [], nowMs, isRunning } = page;
  const { id, fields } = operation;
  const say = words();
  const proofs = [
    operation,
    ...grants,
    ...products,
    ...years.flatMap(({ totals, filing }) => [totals, filing]),
  ]
    .filter((subject) => subject !== undefined)
    .map(valueProof);
  const canEnd = isRunning && (who?.oid === fields.department || isRegulator(who));
  return (
    <>
      <PageHeader
        context={<a href={to("operations")}>{say.pages.operations}</a>}
        title={say.operation}
        status={<Stage of={fields} nowMs={nowMs} />}
        actions={
          <ObjectActions id={id} by={who?.oid} main={[canEnd && { kind: "operation end", label: say.end }]} />
        }
        proof={<AllProofs of={proofs} covers={say.covers} />}
      />
      <Columns side={<Terms of={fields} />}>
        <Products page={page} who={who} />
        <Resources page={page} who={who} />
        <Documents of={[operation.subject, ...years.flatMap(({ filing }) => filing?.subject ?? [])]} />
      </Columns>
      <Years page={page} who={who} />
    </>
  );
}

function Terms({ of: fields }: { of: OperationFields }) {
  const say = words();

  return (
    <Section title={commonWords().terms}>
      <Facts
        rows={[
          [say.department, <Organisation oid={fields.department} />],
          [say.operator, <Organisation oid={fields.operator} />],
          [say.firstDay, day(`${fields.from_s}000`)],
          [say.lastDay, day(endMs(fields))],
          [say.purposes, <Purposes of={fields.purposes} />],
          [say.freeFor, <Purposes of={publicPurposes} />],
          [say.endedBy, fields.ended_by && <Organisation oid={fields.ended_by} />],
          [say.reason, fields.reason && <UserText text={fields.reason} />],
        ]}
      />
    </Section>
  );
}

function Products({ page: { operation, products, grants, isRunning }, who }: Props) {
  const say = words();
  const columns: Column<OperationPage["products"][number]>[] = [
    titleColumn(commonWords().product, ({ id }) => id),
    { title: commonWords().priceCap, figures: true, show: ({ fields }) => priceCap(fields) },
  ];
  if (isRunning && who?.oid === operation.fields.department)
    columns.push({
      title: say.action,
      show: ({ id }) => {
        const sample = { "price_cap.operation_id": operation.id, "price_cap.product": id };
        const kind = "operation price-cap";
        return (
          <ObjectActions
            by={who.oid}
            main={[{ kind, label: say.setPriceCap, href: to("new", kind, sample), sample }]}
          />
        );
      },
    });
  const canRegister = isRunning && grants.length > 0 && who?.oid === operation.fields.operator;
  return (
    <Table
      caption={say.products}
      columns={columns}
      rows={products}
      empty={say.noProducts}
      actions={canRegister && <Button href={to("new", "product")}>{say.register}</Button>}
    />
  );
}

function Resources({ page: { operation, grants, isRunning }, who }: Props) {
  const say = words();
  const columns: Column<OperationPage["grants"][number]>[] = [
    titleColumn(commonWords().data, ({ fields }) => fields.subject),
    textColumn(say.royalty, ({ fields }) => share(fields.royalty_ppm ?? 0)),
    dayColumn(
      say.licensedThrough,
      ({ fields }) => Number(fields.ended_at_s) * 1000 || Number(fields.terms?.to_s) * 1000 - 1,
    ),
  ];
  const canAdd = isRunning && who?.oid === operation.fields.department;
  return (
    <Table
      caption={say.resources}
      columns={columns}
      rows={grants}
      empty={say.noResources}
      actions={
        <ObjectActions
          id={operation.id}
          by={who?.oid}
          main={[canAdd && { kind: "operation add", label: say.add }]}
        />
      }
    />
  );
}
