import { ask } from "../../api.ts";
import { Banner } from "../../components/Banner.tsx";
import type { TaskSubject } from "../../ledger/deal/next.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { subjectAddress } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";
import { momentsOf } from "../../statements/periods.ts";
import { words } from "../../statements/words.ts";
import { day } from "../../time.ts";

/** A share that has ended leaves no line, so the statement alone would not show it. */
export function ShareChanges({ oid, period }: { oid: string; period: string }) {
  const say = words();
  const { fromMs, toMs } = momentsOf(period);
  const path = `/v1/tasks?kind=agreement&for=${oid}&changed_since=${new Date(Number(fromMs)).toISOString().replace(".000", "")}`;
  const { value } = useLoaded(
    (signal) => ask<{ subjects: TaskSubject<{ product?: string }>[] }>(path, { signal }),
    [path],
  );
  const changes = value?.subjects.flatMap(({ id, fields, tasks }) =>
    tasks
      .filter(({ action }) => action === "review_shares")
      .map(({ scope }) => ({ id, product: fields.product ?? "", atMs: Date.parse(scope?.from ?? "") }))
      .filter(({ atMs }) => atMs < toMs),
  );
  return changes?.length ? (
    <Banner tone="warning" title={say.sharesChanged}>
      {changes.map(({ id, product, atMs }) => (
        <p>
          <TitleName id={product} /> · <a href={subjectAddress(id)}>{say.changedFrom(day(atMs))}</a>
        </p>
      ))}
    </Banner>
  ) : null;
}
