// What stands in the columns of each list. Rows are as they are today; only what they counted as is of the month asked for.

import { requiredAmount, type Shape } from "circula";
import { plainAmount } from "circula/internal";
import { to } from "../../../address.ts";
import { figure, moneyWithCode } from "../../../amount.ts";
import type { Column } from "../../../components/Table.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { nameColumn, organisationColumn, titleColumn } from "../../../ledger/columns.tsx";
import { listingPrice } from "../../../ledger/listing_price.ts";
import { Organisation, TitleName } from "../../../ledger/NameLinks.tsx";
import { nameOf } from "../../../ledger/names.ts";
import { regionName } from "../../../ledger/places.ts";
import { RestrictionMark } from "../../../ledger/restriction/Restriction.tsx";
import { statusColumn } from "../../../ledger/Status.tsx";
import { words as ledgerWords, wordFor } from "../../../ledger/words.ts";
import type { Line } from "../../../market/lines.ts";
import { month } from "../../../time.ts";
import { words } from "./words.ts";

type Columns<Fields> = readonly Column<Line<Fields>>[];
/** One kind, exchange or province: the summary names it, so no column does. */
type Only = string | undefined;

const named = (page: string, id: string, name = id) => <UserText text={name} most={80} href={to(page, id)} />;

const unless = <Fields,>(only: Only, column: Column<Line<Fields>>) => (only === undefined ? [column] : []);

function since<Fields>(): Column<Line<Fields>> {
  return { title: words().since, show: ({ since }) => month(since), csv: ({ since }) => since };
}

function state<Fields extends { readonly status: string }>(): Column<Line<Fields>> {
  return {
    ...statusColumn(({ fields }) => fields.status),
    title: words().state,
  };
}

export function institutionColumns(only: Only): Columns<Shape<"OrgState">> {
  const say = words();
  return [
    nameColumn(say.name, "organisation", ({ id, fields }) => ({ id, name: fields.profile?.name ?? id })),
    ...unless(only, {
      title: say.kind,
      show: ({ of }) => wordFor(ledgerWords().organisations, of),
      csv: ({ of }) => of,
    }),
    {
      title: say.region,
      show: ({ fields }) => regionName(fields.profile?.region ?? "") || say.nationwide,
      csv: ({ fields }) => fields.profile?.region ?? "",
    },
    state(),
    since(),
  ];
}

export function productColumns(): Columns<Shape<"ProductState">> {
  const say = words();
  return [
    {
      title: say.product,
      show: ({ id, fields }) => (
        <span>
          {named("title", id, fields.title)} <RestrictionMark subject={`product/${id}`} />
        </span>
      ),
      csv: ({ fields }) => fields.title,
    },
    {
      ...organisationColumn(say.maker, ({ fields }) => fields.maker),
    },
    state(),
    since(),
  ];
}

export function offerColumns(only: Only): Columns<Shape<"ListingState">> {
  const say = words();
  return [
    {
      ...titleColumn(say.product, ({ fields }) => fields.product),
      show: ({ id, fields }) => (
        <span>
          <TitleName id={fields.product} /> <RestrictionMark subject={`listing/${id}`} />
        </span>
      ),
    },
    ...unless<Shape<"ListingState">>(
      only,
      organisationColumn(say.exchange, ({ of }) => of),
    ),
    since(),
    {
      title: say.price,
      figures: true,
      show: ({ id, fields }) => (
        <a href={to("listing", id)}>{fields.model === "free" ? say.free : listingPrice(fields)}</a>
      ),
      csv: ({ fields }) => listingPrice(fields, moneyWithCode),
    },
  ];
}

export function titleColumns(only: Only): Columns<Shape<"AssetState">> {
  const say = words();
  return [
    {
      title: say.name,
      show: ({ id, fields }) => (
        <span>
          {named("title", id, fields.description?.title)} <RestrictionMark subject={`asset/${id}`} />
        </span>
      ),
      csv: ({ id, fields }) => fields.description?.title ?? id,
    },
    organisationColumn(say.applicant, ({ fields }) => fields.applicant),
    ...unless(only, {
      title: say.province,
      show: ({ of }) => regionName(of) || say.nationwide,
      csv: ({ of }) => of,
    }),
    state(),
    since(),
  ];
}

/** With the roles that a figure is about, only what each sale gave to them. */
export function saleColumns(
  currency: string,
  place: Only,
  roles: string | undefined,
): Columns<Shape<"EventState">> {
  const say = words();
  return [
    titleColumn(say.product, ({ fields }) => fields.product),
    {
      title: say.sellerToBuyer,
      text: async ({ fields }) =>
        `${await nameOf(`org/${fields.seller}`)} ${await nameOf(`org/${fields.buyer}`)}`,
      show: ({ fields }) => [
        <Organisation oid={fields.seller} />,
        " → ",
        <Organisation oid={fields.buyer} />,
      ],
      csv: ({ fields: { seller, buyer } }) => `${seller} → ${buyer}`,
    },
    ...unless<Shape<"EventState">>(place, {
      title: say.exchange,
      show: ({ fields }) => (fields.exchange ? <Organisation oid={fields.exchange} /> : say.elsewhere),
      csv: ({ fields }) => fields.exchange,
    }),
    { title: say.month, show: ({ since }) => month(since), csv: ({ since }) => since },
    {
      title: roles ? say.income(currency) : say.amount(currency),
      figures: true,
      show: (sale) => (
        <a href={to("sale", sale.id)}>{figure(requiredAmount(sale, "value_minor"), currency)}</a>
      ),
      csv: (sale) => plainAmount(requiredAmount(sale, "value_minor"), currency),
    },
  ];
}
