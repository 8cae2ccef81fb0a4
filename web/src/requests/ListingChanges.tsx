// Sellers' requests to change listings, in one table with one confirmation.
import { type Shape, toHex } from "circula";
import { parseObjectId } from "circula/internal";
import { useState } from "preact/hooks";
import { to } from "../address.ts";
import { money } from "../amount.ts";
import { Button } from "../components/Button.tsx";
import { FilterBar, Select } from "../components/FilterBar.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { Problem } from "../components/Problem.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { Consequences } from "../draft/Consequences.tsx";
import { submitOrGive } from "../draft/envelopes.ts";
import { useOwnKeys } from "../draft/own_keys.ts";
import { isAccepted } from "../draft/prepare.ts";
import { asAnswer } from "../draft/problems.ts";
import { Refusal } from "../draft/Refusal.tsx";
import { Review } from "../draft/Review.tsx";
import { bodyOf } from "../draft/requests.ts";
import { nameIn } from "../draft/review/proven.ts";
import { Records } from "../draft/review/Records.tsx";
import { Party } from "../draft/review/Summary.tsx";
import { type Job, Submitter } from "../draft/Submitter.tsx";
import { WhenRunning } from "../draft/WhenRunning.tsx";
import { useAttempt } from "../identity/use_attempt.ts";
import { useLoaded } from "../loaded.ts";
import { actionName } from "../tasks/columns.tsx";
import { isListingChange, maxBatch, oldestFirst, type Queue } from "../tasks/task.ts";
import { fetchRequest, type LoadedRequest, loadTogether, missingIn } from "./load.ts";
import { actionFor } from "./Respond.tsx";
import { words } from "./words.ts";

const filterItem = "circula-price-filter";
const percentages = ["0", "5", "10", "20", "50"];

export default function ListingChanges({ queue }: { queue: Queue }) {
  const ids = queue.tasks
    .filter(isListingChange)
    .sort(oldestFirst)
    .slice(0, maxBatch)
    .map(({ id }) => id);
  const loaded = useLoaded((signal) => asAnswer(loadTogether(ids, signal)), []);
  const back = <Button href={to("tasks")}>{words().toDo}</Button>;
  return (
    <>
      <PageHeader
        context={<a href={to("tasks")}>{words().pages.tasks}</a>}
        title={actionName("listing_changes")}
      />
      <Submitter onward={back}>
        {(submit) => (
          <WhenRunning of={loaded}>
            {({ batch }) => (batch ? <Changes of={batch} submit={submit} reload={loaded.again} /> : back)}
          </WhenRunning>
        )}
      </Submitter>
    </>
  );
}

/** The old price is proven, and the new one is in the record. */
function rowsOf({ group, forecast, state }: LoadedRequest) {
  return group.map((request, at) => {
    const { listing: id, price_minor = "0" } = bodyOf(request, "Listing")?.price ?? {};
    const listing = id
      ? (state(`listing/${toHex(parseObjectId(id).id)}`)?.fields as Shape<"ListingState"> | undefined)
      : undefined;
    const price = id &&
      listing && {
        id,
        before: BigInt(listing.price_minor ?? 0),
        after: BigInt(price_minor),
        currency: listing.currency,
      };
    const outcome = forecast[at];
    return { request, outcome, price: price || undefined, canSign: !outcome || isAccepted(outcome) };
  });
}

type Row = ReturnType<typeof rowsOf>[number];

const isWithin = ({ price, outcome }: Row, percent: bigint) =>
  price !== undefined &&
  !outcome?.hazards?.length &&
  price.after * 100n >= price.before * (100n - percent) &&
  price.after * 100n <= price.before * (100n + percent);

function Changes({
  of,
  submit,
  reload,
}: {
  of: LoadedRequest;
  submit: (job: Job) => void;
  reload: () => void;
}) {
  const say = words().changes;
  const { context, state } = of;
  const all = rowsOf(of);
  const matching = (percent: string) =>
    all.filter((row) => isWithin(row, BigInt(percent))).map(({ request }) => request.id);
  const [filter, setFilter] = useState(
    percentages.find((one) => one === localStorage.getItem(filterItem)) ?? "20",
  );
  // The changes that need a decision come first, because the list can be many screens long.
  const rank = (row: Row) => Number(row.canSign && isWithin(row, BigInt(filter)));
  const rows = all.toSorted((one, other) => rank(one) - rank(other));
  const [ids, setIds] = useState(() => matching(filter));
  const chosen = rows.filter(({ request, canSign }) => canSign && ids.includes(request.id));
  const group = chosen.map(({ request }) => request);
  const keys = useOwnKeys();
  const isLocked = (key: string) => !keys.some((own) => own.key === key);
  const { attempt, isBusy, problem } = useAttempt();

  const sign = async () => {
    // The ledger would execute even a draft that was declined during the review.
    const latest = await Promise.all(group.map(({ id }) => fetchRequest(id, context)));
    if (latest.some(({ status }) => status !== "open")) return reload();
    submit({
      envelopes: latest.flatMap((request) => submitOrGive([request], keys, context)),
      isIndependent: true,
      reviewed: latest.map(({ record }) => record),
      awaited: missingIn(latest).filter(isLocked),
    });
  };
  const chooseFilter = (percent: string) => {
    localStorage.setItem(filterItem, percent);
    setFilter(percent);
    setIds(matching(percent));
  };
  const priceColumn = (side: "before" | "after"): Column<Row> => ({
    title: say[side],
    figures: true,
    show: ({ price }) => price && money(price[side], price.currency),
  });
  const change = (row: Row) => {
    const { request, price, outcome, canSign } = row;
    const { id } = request;
    const toggle = () => setIds(ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id]);
    return (
      <div class="option">
        <input
          type="checkbox"
          aria-label={say.select(rows.indexOf(row) + 1)}
          checked={chosen.includes(row)}
          disabled={!canSign}
          onChange={toggle}
        />
        <div>
          {price ? (
            <UserText text={nameIn(state, price.id) ?? price.id} href={to("inbox", id)} />
          ) : (
            <Records records={[request.record]} state={state} />
          )}
          {outcome && <Consequences outcome={outcome} only={price && "warnings"} />}
          {outcome && !canSign && <Refusal {...outcome} state={state} />}
        </div>
      </div>
    );
  };
  const columns: Column<Row>[] = [
    { title: words().request, show: change },
    {
      title: words().requester,
      show: ({ request }) => <Party oid={request.stored.requester} state={state} />,
    },
    priceColumn("before"),
    priceColumn("after"),
  ];
  const options = percentages.map(
    (percent) => [percent, percent === "0" ? say.none : say.within(percent)] as const,
  );
  const table = (
    <>
      <FilterBar>
        <Select label={say.preselect} value={filter} options={options} onChange={chooseFilter} />
      </FilterBar>
      <Table
        caption={say.selected(chosen.length, rows.length)}
        columns={columns}
        rows={rows}
        rowKey={({ request }) => request.id}
        pageSize={maxBatch}
      />
      {problem && <Problem problem={problem} />}
    </>
  );
  return (
    <Review
      of={{
        ...of,
        draft: { ...of.draft, records: group.map(({ record }) => record) },
        forecast: chosen.flatMap(({ outcome }) => outcome ?? []),
      }}
      missing={missingIn(group)}
      action={actionFor(group, isLocked)}
      isReceived
      onConfirm={() => attempt(() => asAnswer(sign()))}
      isBusy={isBusy}
      recheck={reload}
      buttons={null}
      fileButtons={null}
      table={table}
    />
  );
}
