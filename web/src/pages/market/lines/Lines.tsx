import type { ComponentChildren } from "preact";
import { to } from "../../../address.ts";
import { count, money } from "../../../amount.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Facts } from "../../../components/Facts.tsx";
import { Section } from "../../../components/Layout.tsx";
import { PageHeader } from "../../../components/PageHeader.tsx";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { regionName } from "../../../ledger/places.ts";
import { words as ledgerWords, wordFor } from "../../../ledger/words.ts";
import { listed } from "../../../listed.ts";
import { useLoaded } from "../../../loaded.ts";
import { type Lines as Found, readLines } from "../../../market/lines.ts";
import { anyExchange, type Figure, reported } from "../../../market/lines_address.ts";
import { spanText } from "../periods.ts";
import { currencyOf, LineTable, sumOfSales } from "./LineTable.tsx";
import { words } from "./words.ts";

interface Props {
  readonly year: string;
  readonly figure: Figure;
  readonly query: URLSearchParams;
}

/** What a figure of the market has counted, at the end of a year or now. */
export function Lines({ year, figure, query }: Props) {
  const say = words();
  const last = query.get("to") ?? `${year}-12`;
  const chosen = (name: string) => query.get(name) ?? undefined;
  const asked = {
    figure,
    of: chosen("of"),
    exchange: chosen("exchange"),
    role: chosen("role"),
    from: chosen("from") ?? last,
    to: last,
  };
  const lines = useLoaded((signal) => readLines(asked, signal), [year, figure, String(query)]);
  return (
    <Answer of={lines}>
      {(found) => (
        <>
          <PageHeader
            context={
              <a href={to("market", year, figure === "sales" ? { currency: currencyOf(found) } : {})}>
                {say.back(year)}
              </a>
            }
            title={say.caption[figure]}
            at={String(found.atMs)}
          >
            {figure === "sales" && (asked.role ? say.whoReadsShares : say.whoReads)}
          </PageHeader>
          <Section>
            <Selection {...found} />
          </Section>
          <LineTable found={found} />
        </>
      )}
    </Answer>
  );
}

function Selection(found: Found) {
  const say = words();
  const { figure, of, from, exchange, role, lines, isWhole } = found;
  const kindName = (kind: string) => wordFor(ledgerWords().organisations, kind);
  const exchanges = figure === "listed" ? of : exchange;
  const isByProvince = (figure === "certified" || figure === "dormant") && of !== undefined;
  return (
    <Facts
      rows={[
        [say.period, figure === "sales" && spanText(from, found.to)],
        [say.kind, figure === "institutions" && of && kindName(of)],
        [say.province, isByProvince && (regionName(of) || say.nationwide)],
        [say.exchange, exchanges && listed(exchanges.split(",").map(placeName))],
        [say.roles, role && listed(role.split(",").map(kindName))],
        [say.count, isWhole ? count(lines.length) : say.moreThan(count(lines.length))],
        [say.value, figure === "sales" && isWhole && money(sumOfSales(lines), currencyOf(found))],
      ]}
    />
  );
}

function placeName(exchange: string): ComponentChildren {
  if (exchange === reported) return words().elsewhere;
  return exchange === anyExchange ? words().anyExchange : <Organisation key={exchange} oid={exchange} />;
}
