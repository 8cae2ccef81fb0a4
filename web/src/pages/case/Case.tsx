import { useMemo } from "preact/hooks";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import type { PageProps } from "../../address.ts";
import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { PrintButton } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { imported, lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { textColumn, titleColumn } from "../../ledger/columns.tsx";
import { itemsMax } from "../../ledger/load_each.ts";
import { titleSubject } from "../../ledger/names.ts";
import { liveStatusColumn, RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { titleOrderActions } from "../../oversight/buttons.tsx";
import { words } from "../../oversight/case_words.ts";
import { OpenTable } from "../../oversight/OpenTable.tsx";
import { casesIn } from "../../oversight/open_cases.ts";
import { isActive } from "../../oversight/orders.ts";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { useProofs } from "../../proof/use_proofs.ts";
import { standingOf } from "../../titles/standing.ts";
import { TitleBadges } from "../../titles/TitleBadges.tsx";
import { words as titleWords, typeName } from "../../titles/words.ts";
import { Cases, FindCase } from "./Cases.tsx";
import { Contracts } from "./Contracts.tsx";
import { Disputes } from "./Disputes.tsx";
import { DownloadCase } from "./DownloadCase.tsx";
import { Events } from "./Events.tsx";
import { fileDigest, type Match, titlesFor } from "./find.ts";
import type { CaseRecord } from "./load.ts";
import { readCase } from "./load.ts";
import { Payments } from "./Payments.tsx";
import { proofsOf } from "./proofs.ts";
import { Derived, Titles } from "./Titles.tsx";

const Recipients = lazy(() => import("../../ledger/security/Recipients.tsx"));
const DocumentTable = lazy(() => import("./CaseDocuments.tsx"));
const Pledged = lazy(() => import("./Pledged.tsx"));
const allTabs = ["overview", "money", "contracts", "documents", "recipients", "timeline"] as const;

type View = Pick<PageProps, "query" | "who"> & { readonly search: string };

/** A case: the titles to one dataset, their derived products, and the disputes and money of all of them. */
export default function Case({ path: [search], query, who }: PageProps) {
  return search ? <Lookup search={search} query={query} who={who} /> : <Cases who={who} />;
}

function Lookup(view: View) {
  const { search } = view;
  const found = useLoaded(
    async (signal) => {
      const titles = await titlesFor(search, signal);
      const ids = titles.map(({ id }) => id);
      const isOneCase = ids.length === 1 || (fileDigest.test(search) && ids.length > 0);
      return { titles, record: isOneCase ? await readCase(ids, signal) : undefined };
    },
    [search],
  );
  return (
    <Answer of={found}>
      {({ titles, record }) =>
        record ? <CaseFile record={record} {...view} /> : <Matches titles={titles} />
      }
    </Answer>
  );
}

function Matches({ titles }: { titles: readonly Match[] }) {
  const say = words();
  const columns = [
    titleColumn(say.name, ({ id }: Match) => id, "case"),
    textColumn(titleWords().type, ({ id }: Match) => typeName(id)),
    liveStatusColumn<Match>(
      ({ id }) => titleSubject(id),
      ({ status }) => status,
    ),
  ];
  return (
    <>
      <PageHeader
        context={<a href={to("case")}>{say.pages.case}</a>}
        title={titles.length > 0 ? say.chooseTitle : say.unknown}
      />
      {titles.length > 0 && <Table caption={say.matches} columns={columns} rows={titles} />}
      <FindCase />
    </>
  );
}

function CaseFile({ record, search, query, who }: View & { record: CaseRecord }) {
  const say = words();
  const { id, titles, made, deals, orders, duties, recipients } = record;
  const hasPortal = useHasPortal();
  const documents = useLoaded(
    async (signal) =>
      hasPortal ? (await imported(import("./documents.ts"))).loadDocuments(record, signal) : undefined,
    [record, hasPortal],
  );
  const tabs = allTabs.filter(
    (one) => (one !== "recipients" || recipients) && (one !== "documents" || hasPortal),
  );
  const proofs = useMemo(() => proofsOf(record), [record]);
  const proven = titles.flatMap((title) => title.proofs);
  const found = [...proven, ...useProofs(proofs)];
  const wanted = proven.length + proofs.length;
  const tab = tabs.find((one) => one === query.get("tab")) ?? "overview";

  const deadlines = casesIn(duties, who);
  const [first] = titles;
  const inherited = titles.find(({ register }) => register.inherited)?.register.inherited;
  const actions = (
    <>
      <PrintButton />
      <ObjectActions
        id={id}
        by={who?.oid}
        main={titleOrderActions(id, first !== undefined && standingOf(first.story).freezes.length > 0, who)}
      />
      <DownloadCase
        of={record}
        found={found}
        wanted={wanted}
        documents={hasPortal === false ? undefined : documents}
      />
      <p class="actions-note quiet">{hasPortal ? say.archiveHint : say.downloadHint}</p>
    </>
  );
  return (
    <>
      <PageHeader
        context={<a href={to("case")}>{say.pages.case}</a>}
        title={<UserText text={record.nameOf(id)} />}
        status={first && <TitleBadges story={first.story} inherited={first.register.inherited} />}
        actions={actions}
        proof={<ProofsNote found={found} wanted={wanted} covers={say.covers} />}
      />
      {inherited && <RestrictionNotice of={inherited} />}
      <p class="quiet">{say.scope}</p>
      <Omissions of={record} who={who} />
      <Tabs label={say.sections} of={tabs} current={tab} titles={say.tabs} />
      <div class={tab === "overview" ? "stack" : "stack print-only"}>
        <Figures>
          <Figure
            label={say.validTitles}
            value={count(titles.filter(({ story }) => story.state === "in_force").length)}
          />
          <Figure label={say.derived} value={count(made.length)} />
          <Figure
            label={say.buyers}
            value={count(new Set(deals.map(({ fields }) => fields.buyer)).size)}
            href={to("case", search, { tab: "contracts" })}
          />
          <Figure label={say.activeFreezes} value={count(orders.filter(isActive).length)} />
        </Figures>
        {deadlines.length > 0 && <OpenTable caption={say.deadlines} cases={deadlines} />}
        <Titles of={record} />
        <Disputes of={record} who={who} />
        <Pledged of={record} />
        <Derived of={record} />
      </div>
      <div class={tab === "money" ? "stack" : "stack print-only"}>
        <Payments of={record} />
      </div>
      <div class={tab === "contracts" ? "stack" : "stack print-only"}>
        <Contracts of={record} />
      </div>
      {hasPortal && (
        <div class={tab === "documents" ? "stack" : "stack print-only"}>
          <DocumentTable of={documents} />
        </div>
      )}
      {recipients && (
        <div class={tab === "recipients" ? "stack" : "stack print-only"}>
          <Recipients of={recipients} reader={who?.oid} />
        </div>
      )}
      <div class={tab === "timeline" ? "stack" : "stack print-only"}>
        <Events of={record} />
      </div>
    </>
  );
}

function Omissions({ of: { isTruncated, money }, who }: { of: CaseRecord; who: Who | undefined }) {
  const say = words();
  const { sales, splits, closes } = money.unreadable;
  const omissions = [
    who?.reads !== "all" && wordFor(say.hidden, who?.reads ?? "public"),
    sales > 0 && say.hiddenSales(count(sales)),
    splits > 0 && say.hiddenSplits(count(splits)),
    closes > 0 && say.hiddenCloses(count(closes)),
    (isTruncated || money.isTruncated) && say.truncated(count(itemsMax)),
  ].filter(Boolean);
  if (omissions.length === 0) return null;
  return (
    <Banner tone="info" title={say.omitted}>
      {omissions.map((text) => (
        <p>{text}</p>
      ))}
    </Banner>
  );
}
