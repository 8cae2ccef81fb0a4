import type { ComponentChildren } from "preact";
import { to } from "../../../address.ts";
import { count, money } from "../../../amount.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Sentence } from "../../../components/Sentence.tsx";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { regionName } from "../../../ledger/places.ts";
import { words as ledgerWords, wordFor } from "../../../ledger/words.ts";
import { listed } from "../../../listed.ts";
import { useLoaded } from "../../../loaded.ts";
import { spanText } from "../periods.ts";
import { anyExchange, type Figure, reported } from "./address.ts";
import { currencyOf, LineTable, sumOfSales } from "./LineTable.tsx";
import { type Lines as Found, readLines } from "./load.ts";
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
          <Sentence title={say.caption[figure]} at={String(found.atMs)}>
            {sentenceOf(found)}
          </Sentence>
          {figure === "sales" && <p>{asked.role ? say.whoReadsShares : say.whoReads}</p>}
          <nav class="periods">
            <a
              href={
                figure === "sales" ? to("market", year, { currency: currencyOf(found) }) : to("market", year)
              }
            >
              {say.back(year)}
            </a>
          </nav>
          <LineTable found={found} />
        </>
      )}
    </Answer>
  );
}

function sentenceOf(found: Found): ComponentChildren {
  const say = words();
  const { figure, of, lines, isWhole } = found;
  const number = lines.length;
  const text = isWhole ? count(number) : say.moreThan(count(number));
  switch (figure) {
    case "institutions":
      return say.institutions(number, text, of ? wordFor(ledgerWords().organisations, of) : "");
    case "products":
      return say.products(number, text);
    case "listed":
      return say.listed(number, text, of && <Organisation oid={of} />);
    case "certified":
    case "dormant":
      return say[figure](number, text, of === "" ? say.wholeCountry : regionName(of ?? ""));
    case "sales":
      return salesText(found, text);
  }
}

function salesText(found: Found, text: string): ComponentChildren {
  const say = words();
  const { from, to: last, lines, isWhole, role } = found;
  const number = lines.length;
  const months = spanText(from, last);
  const worth = isWhole ? money(sumOfSales(lines), currencyOf(found)) : "";
  const paid = found.exchange && say.paid(listed(found.exchange.split(",").map(placeName)));
  if (!role) return number === 0 ? say.noSales(months, paid) : say.sales(number, text, months, paid, worth);
  const roles = listed(role.split(",").map((one) => say.many(wordFor(ledgerWords().organisations, one))));
  return number === 0
    ? say.noShares(months, paid, roles)
    : say.shares(number, text, months, paid, roles, worth);
}

function placeName(exchange: string): ComponentChildren {
  const say = words();
  if (exchange === reported) return say.elsewhere;
  return exchange === anyExchange ? say.atAnExchange : say.at(<Organisation key={exchange} oid={exchange} />);
}
