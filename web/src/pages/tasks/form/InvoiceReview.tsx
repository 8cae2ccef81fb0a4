import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { DraftToSign } from "../../../draft/DraftToSign.tsx";
import { readForm } from "../../../forms/read_form.ts";
import { useLoaded } from "../../../loaded.ts";
import { loadItems } from "../../../tasks/form/items.ts";
import { words } from "../../../tasks/form/words.ts";
import type { Task } from "../../../tasks/task.ts";
import { loadEntries } from "./entries.ts";

export interface Match {
  readonly file: File;
  readonly delivery: { readonly task: Task };
}

interface Props {
  /** Their records have the same author. */
  readonly matches: readonly Match[];
  readonly by: string;
  readonly nowMs: number;
  readonly onBack: (() => void) | undefined;
  readonly onward: ComponentChildren;
}

/** Fills in each task's own form with its file. In sequence, because each file's digest needs a worker. */
async function readInvoices({ matches, by, nowMs }: Props, signal: AbortSignal) {
  const tasks = matches.map(({ delivery }) => delivery.task);
  const entries = await loadEntries(await loadItems(tasks, by, nowMs, signal), by);
  const results = [];
  for (const [index, { spec, initial }] of entries.entries()) {
    const file = matches[index]?.file;
    results.push({
      name: file?.name ?? "",
      ...(await readForm(spec, { ...initial, invoice: file, ...spec.fixed })),
    });
  }
  return { results, response: entries[0]?.response };
}

/** One signature for up to a batch of invoices. */
export function InvoiceReview(props: Props) {
  const [dropped, setDropped] = useState<readonly object[]>([]);
  const review = ({ results, response }: Awaited<ReturnType<typeof readInvoices>>) => {
    const valid = results.filter((one) => one.record && !dropped.includes(one));
    return (
      <>
        {results.map(
          ({ name, record, errors }) =>
            !record && (
              <Banner tone="down" title={<UserText text={name} />}>
                {Object.values(errors).join(" ")}
              </Banner>
            ),
        )}
        {valid.length === 0 ? (
          <div class="actions">{props.onward}</div>
        ) : (
          <DraftToSign
            key={valid.length}
            records={valid.flatMap(({ record }) => record ?? [])}
            entered={valid.map(({ name }) => [[words().file, name]])}
            by={response?.author ?? props.by}
            {...response?.unrehearsed}
            onBack={props.onBack}
            onDrop={(index) => setDropped([...dropped, ...valid.slice(index, index + 1)])}
            onward={props.onward}
          />
        )}
      </>
    );
  };
  return (
    <Answer of={useLoaded((signal) => readInvoices(props, signal), [])} isPart>
      {review}
    </Answer>
  );
}
