import { useState } from "preact/hooks";
import { to } from "../../../address.ts";
import { Banner } from "../../../components/Banner.tsx";
import { Button, FileButton } from "../../../components/Button.tsx";
import type { MemberPageProps } from "../../../components/members_only.tsx";
import { PageHeader } from "../../../components/PageHeader.tsx";
import { Table } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { words as dealWords } from "../../../deals/words.ts";
import { useDrop } from "../../../drop.ts";
import { matchInvoices } from "../../../invoices/matching.ts";
import { words } from "../../../invoices/upload_words.ts";
import { amountColumn, organisationColumn, textColumn, titleColumn } from "../../../ledger/columns.tsx";
import { orderNumber } from "../../../ledger/deal/order_number.ts";
import { stateOf } from "../../../tasks/form/items.ts";
import { awaitsInvoice, maxBatch, oldestFirst, type Queue } from "../../../tasks/task.ts";
import { words as listWords } from "../../../tasks/words.ts";
import { InvoiceReview, type Match } from "./InvoiceReview.tsx";

const maxFiles = 1000;

/** A signature has one author: the exchange settles a negotiated deal, and the seller a purchase. */
function signatures(matches: readonly Match[]): Match[][] {
  const byAuthor = Map.groupBy(matches, ({ delivery: { task } }) =>
    task.next.action === "send_invoice" ? stateOf(task, "contract")?.exchange : undefined,
  );
  return [...byAuthor.values()].flatMap((group) => [
    ...Map.groupBy(group, (_, index) => Math.floor(index / maxBatch)).values(),
  ]);
}

/** "#/tasks/invoices": a seller attaches all its invoices at once. */
export default function Invoices({ queue, who }: MemberPageProps & { queue: Queue }) {
  const say = words();
  const [files, setFiles] = useState<readonly File[]>([]);
  const [part, setPart] = useState<number>();
  useDrop((dropped) => dropped && part === undefined && setFiles([...dropped]));
  const open = queue.tasks
    .filter((task) => awaitsInvoice(task, who.oid))
    .sort(oldestFirst)
    .map((task) => ({
      task,
      order: stateOf(task, "contract")?.order ?? "",
      milestone: task.next.milestone ?? 0,
    }));
  const { matched, unmatched } = matchInvoices(files.length > maxFiles ? [] : files, open);
  const parts = signatures(matched);
  const header = {
    context: <a href={to("tasks")}>{say.pages.tasks}</a>,
    title: listWords().attachInvoices,
  };

  if (part !== undefined) {
    const next = part + 1 < parts.length && (
      <Button kind="primary" onClick={() => setPart(part + 1)}>
        {say.continue}
      </Button>
    );
    return (
      <>
        <PageHeader {...header}>{parts.length > 1 && say.part(part + 1, parts.length)}</PageHeader>
        <InvoiceReview
          key={part}
          matches={parts[part] ?? []}
          by={who.oid}
          nowMs={queue.nowMs}
          onBack={part === 0 ? () => setPart(undefined) : undefined}
          onward={next || <Button href={to("tasks")}>{say.toDo}</Button>}
        />
      </>
    );
  }

  type Delivery = (typeof open)[number];
  const numberOf = ({ task, milestone }: Delivery) =>
    orderNumber(task) + (task.fields.milestones?.length === 1 ? "" : `-${milestone}`);
  const fileOf = (one: Delivery) => matched.find(({ delivery }) => delivery === one)?.file.name;
  const choose = (
    <FileButton kind={matched.length > 0 ? undefined : "primary"} multiple onFiles={setFiles}>
      {say.chooseInvoices}
    </FileButton>
  );
  const review = matched.length > 0 && (
    <Button kind="primary" onClick={() => setPart(0)}>
      {say.review}
    </Button>
  );
  return (
    <>
      <PageHeader {...header} actions={open.length > 0 && choose}>
        {say.about}
      </PageHeader>
      {files.length > 0 && (
        <Banner
          tone={matched.length === files.length ? "valid" : "warning"}
          title={files.length > maxFiles ? say.tooMany(maxFiles) : say.matched(matched.length, files.length)}
          actions={review}
        />
      )}
      {unmatched.length > 0 && (
        <Table<(typeof unmatched)[number]>
          caption={say.notAttached}
          rows={unmatched}
          columns={[
            { title: say.file, show: ({ file }) => <UserText text={file.name} /> },
            textColumn(say.reason, ({ why }) => say.mismatches[why]),
          ]}
        />
      )}
      <Table<Delivery>
        caption={say.awaiting}
        rows={open}
        columns={[
          textColumn(dealWords().orderNumber, numberOf),
          organisationColumn(say.buyer, ({ task }) => task.fields.buyer),
          { ...titleColumn(say.product, ({ task }) => task.title), isMinor: true },
          amountColumn(
            say.amount,
            ({ task }) => task.amountMinor,
            ({ task }) => task.currency,
          ),
          { title: say.file, show: (one) => <UserText text={fileOf(one) ?? "—"} /> },
        ]}
        file="orders-to-invoice"
        empty={say.noneAwaiting}
      />
    </>
  );
}
