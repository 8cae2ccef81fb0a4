import { type PageProps, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { FileField } from "../../components/FileField.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { UserText } from "../../components/UserText.tsx";
import { words } from "../../listings/catalogue_words.ts";
import { entries, exampleQueries, listings, loadOverview, searchText } from "../../listings/load.ts";
import { Results, setParameter } from "../../listings/Results.tsx";
import { useLoaded } from "../../loaded.ts";
import { EnquiryButton } from "../../messages/Enquiry.tsx";
import { ExchangeContact, Invitation } from "../../portal/Operator.tsx";

const FoundTitles = lazy(() => import("./FoundTitles.tsx"));

export default function Catalogue({ query, who }: PageProps) {
  const text = searchText(query);
  const loaded = useLoaded((signal) => loadOverview(text, signal), [text]);
  const examples = loaded.value ? exampleQueries(loaded.value.listed) : [];
  const say = words();
  return (
    <>
      <div class="stack">
        <PageHeader title={say.title}>{say.summary}</PageHeader>
        <SearchField
          isLarge
          hint={say.searchHint}
          initial={text}
          onSearch={(typed) => setParameter("q", typed ? [typed] : [])}
        />
        <div class="row">
          {text ? (
            <a href={to("find", text)}>{say.searchRegister}</a>
          ) : (
            examples.length > 0 && [
              <span class="quiet">{say.examples}</span>,
              examples.map((q) => <UserText key={q} text={q} href={to("catalogue", { q })} />),
            ]
          )}
        </div>
      </div>
      {!who && <Invitation />}
      <Answer of={loaded} isPart>
        {(overview) => overview.q === text && <Parts {...overview} query={query} />}
      </Answer>
      <ExchangeContact intro={say.request}>
        {(operator) => (
          <EnquiryButton about="request" reader={who?.oid} recipients={[operator]} title={say.sendRequest} />
        )}
      </ExchangeContact>
      <FileField />
    </>
  );
}

const parts = ["listings", "entries", "titles"] as const;

/** One search covers all parts. Unless the address selects one, the first with matches opens. */
function Parts({
  q,
  totals,
  titles,
  query,
}: Awaited<ReturnType<typeof loadOverview>> & Pick<PageProps, "query">) {
  const say = words();
  const matching = parts.filter((part) => totals[part] > 0);
  const selected = parts.find((part) => part === query.get("tab") && (part !== "titles" || titles));
  const current = selected ?? matching[0] ?? "listings";
  if (matching.length === 0 && !q && current === "listings")
    return <EmptyState title={say.empty} action={<Button href={to("sell")}>{say.listProduct}</Button>} />;
  const tabs = parts.filter((part) => part === "listings" || part === current || totals[part] > 0);
  const title = (tab: typeof current) =>
    `${say.parts[tab]} ${count(totals[tab])}${tab === "titles" && titles?.next && !titles.total ? "+" : ""}`;
  const address = (tab: string) => to("catalogue", { tab, ...(q && { q }) });
  return (
    <>
      {tabs.length > 1 && (
        <Tabs label={say.title} of={tabs} current={current} titles={title} href={address} />
      )}
      {current === "titles" && titles ? (
        <FoundTitles q={q} {...titles} />
      ) : (
        <Results key={current} of={current === "entries" ? entries : listings} query={query} />
      )}
    </>
  );
}
