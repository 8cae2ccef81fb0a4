// Shows every component with sample data. The page is for developers, so it is in English only.

import { Download, Truck } from "lucide-preact";
import { useState } from "preact/hooks";
import { type PageProps, to } from "../src/address.ts";
import { figure } from "../src/amount.ts";
import { Badge } from "../src/components/Badge.tsx";
import { Banner } from "../src/components/Banner.tsx";
import { BarChart } from "../src/components/BarChart.tsx";
import { Button, FileButton } from "../src/components/Button.tsx";
import { EmptyState } from "../src/components/EmptyState.tsx";
import { Facet } from "../src/components/Facet.tsx";
import { Facts } from "../src/components/Facts.tsx";
import { Field, TextInput } from "../src/components/Field.tsx";
import { Figure, Figures } from "../src/components/Figure.tsx";
import { FilterBar, Select } from "../src/components/FilterBar.tsx";
import { Form, Option } from "../src/components/Form.tsx";
import { Id } from "../src/components/Id.tsx";
import { Columns, Disclosure, Grid, Section } from "../src/components/Layout.tsx";
import { PageHeader } from "../src/components/PageHeader.tsx";
import { Stepper } from "../src/components/Stepper.tsx";
import { Table } from "../src/components/Table.tsx";
import { Tabs } from "../src/components/Tabs.tsx";
import { Tile } from "../src/components/Tile.tsx";
import { Timeline } from "../src/components/Timeline.tsx";
import { type Tone, toneIcons } from "../src/components/tone.ts";
import { UserText } from "../src/components/UserText.tsx";
import { amountColumn, dateColumn, textColumn } from "../src/ledger/columns.tsx";
import { statusColumn } from "../src/ledger/Status.tsx";

const tones = Object.keys(toneIcons) as Tone[];
const start = Date.parse("2026-05-01T09:00:00+08:00");
const sales = Array.from({ length: 12 }, (_, index) => ({
  name: `Sale ${index + 1}`,
  at: start + index * 86_400_000,
  status: index % 3 === 0 ? "pending" : "settled",
  amount: BigInt(((index * 7) % 12) - 1) * 125_050n,
}));

export default function Design({ query }: PageProps) {
  const [isSelected, setSelected] = useState(true);
  const tab = query.get("tab") ?? "Overview";
  const actions = [<Button icon={Download}>Secondary</Button>, <Button kind="danger">Destructive</Button>];
  return (
    <div class="stack" lang="en">
      <PageHeader
        context="Web UI"
        title="Design system"
        status={<Badge tone="info">Sample data</Badge>}
        actions={actions}
        at={String(start)}
      >
        Pages are built from these components.
      </PageHeader>
      <Tabs<string> label="Sample tabs" of={["Overview", "History"]} current={tab} titles={String} />
      <Figures>
        <Figure label="Income" value="1,268,400.00" unit="CNY">
          May 2026
        </Figure>
        <Figure label="Listings" value="12" href={to("catalogue")} />
        <Figure label="To do" value="3">
          <Badge tone="overdue">1 overdue</Badge>
        </Figure>
      </Figures>
      <Stepper
        current={1}
        steps={[
          { title: "Register" },
          { title: "Certify", note: "Waiting for the registrar" },
          { title: "List" },
        ]}
      />
      <Columns side={<SampleDetails />}>
        <SampleTable />
        <Section title="Bar chart">
          <BarChart
            summary="Sample sales"
            currency="CNY"
            labels={sales.map(({ name }) => name)}
            labelEvery={3}
            bars={sales.map(({ name, amount }, slot) => ({
              title: name,
              slot,
              values: [["total", Number(amount)]],
            }))}
          />
        </Section>
        <SampleForm />
      </Columns>
      <Grid>
        <Tile
          href={to("catalogue")}
          icon={Truck}
          title="Tile"
          subtitle="Supplier"
          footer={<Badge>Dataset</Badge>}
        >
          A short description.
        </Tile>
        <Facet
          title="Facet"
          options={[{ value: "transport", label: "Transport", matches: 12, isSelected }]}
          onToggle={() => setSelected(!isSelected)}
        />
      </Grid>
      <Grid>
        {tones.map((tone) => (
          <Banner key={tone} tone={tone} title={tone}>
            The fact, then the next step.
          </Banner>
        ))}
      </Grid>
    </div>
  );
}

function SampleDetails() {
  return (
    <>
      <Section title="Facts">
        <Facts
          rows={[
            ["Name", <UserText text={"Bus GPS\u202e traces"} />],
            ["Category", <Badge>Transport</Badge>],
          ]}
        />
        <div class="row">
          {tones.map((tone) => (
            <Badge key={tone} tone={tone}>
              {tone}
            </Badge>
          ))}
        </div>
        <Disclosure title="Details">
          <Id value="as-a0hdjz64serxak555sh3kq07cr" />
        </Disclosure>
      </Section>
      <Section title="Timeline">
        <Timeline
          events={[
            { title: "Delivery due", tone: "pending" },
            { title: "Order accepted", at: start, tone: "valid" },
            { title: "Order placed", at: start },
          ]}
        />
      </Section>
      <Section>
        <EmptyState
          title="No orders yet"
          action={<Button href={to("catalogue")}>Browse the catalogue</Button>}
        />
      </Section>
    </>
  );
}

function SampleTable() {
  const [status, setStatus] = useState("");
  const rows = sales.filter((sale) => !status || sale.status === status);
  const total = rows.reduce((sum, sale) => sum + sale.amount, 0n);
  return (
    <>
      <FilterBar>
        <Select
          label="Show"
          value={status}
          onChange={setStatus}
          options={[
            ["", "All sales"],
            ["pending", "Pending"],
          ]}
        />
      </FilterBar>
      <Table<(typeof sales)[number]>
        caption="Sales"
        rows={rows}
        pageSize={5}
        file="sales"
        total={["Total", "", "", figure(total, "CNY")]}
        columns={[
          textColumn("Name", (sale) => sale.name),
          dateColumn("Date", (sale) => sale.at),
          statusColumn((sale) => sale.status),
          amountColumn("Amount", (sale) => sale.amount, "CNY"),
        ]}
      />
    </>
  );
}

function SampleForm() {
  const [price, setPrice] = useState("");
  const [error, setError] = useState<string>();
  const [file, setFile] = useState<File>();
  const [isExclusive, setExclusive] = useState(false);
  return (
    <Section title="Form">
      <Form submit="Continue" onSubmit={() => setError(price ? undefined : "Enter a price.")}>
        <Field label="Price" hint="For example, 1200.50" error={error}>
          <TextInput inputMode="decimal" value={price} onText={setPrice} />
          CNY
        </Field>
        <Field label="Terms" optional>
          <FileButton onFiles={([first]) => setFile(first)}>Choose file</FileButton>
          {file && <UserText text={file.name} />}
        </Field>
        <Option checked={isExclusive} onChange={setExclusive}>
          Exclusive licence
        </Option>
      </Form>
    </Section>
  );
}
