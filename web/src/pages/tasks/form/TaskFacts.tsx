// The information on which a task is decided.

import type { Shape } from "circula";
import type { ComponentChildren } from "preact";
import { to } from "../../../address.ts";
import { count, money } from "../../../amount.ts";
import { Facts } from "../../../components/Facts.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { words as dealWords } from "../../../deals/words.ts";
import { claimRows } from "../../../disputes/DisputeCase.tsx";
import { withPortal } from "../../../documents/with_portal.tsx";
import { capitalised } from "../../../language.ts";
import { CodeLabel } from "../../../ledger/CodeLabel.tsx";
import { monthOf } from "../../../ledger/deal/contract.ts";
import { orderNumber } from "../../../ledger/deal/order_number.ts";
import { quantityText } from "../../../ledger/deal/quantity.ts";
import { optionLabel } from "../../../ledger/labels/labels.ts";
import { words as meteringWords } from "../../../ledger/metering/words.ts";
import { Organisation, TitleName } from "../../../ledger/NameLinks.tsx";
import { priceCap } from "../../../ledger/operation/price_cap.ts";
import { industryName, provinceName, regionName, sectorName } from "../../../ledger/places.ts";
import { Occasion } from "../../../ledger/security/duty_columns.tsx";
import { words as securityWords } from "../../../ledger/security/words.ts";
import { words as ledgerWords, wordFor } from "../../../ledger/words.ts";
import { listed } from "../../../listed.ts";
import { words as sellWords } from "../../../selling/form_words.ts";
import { requestRows, revisionRows } from "../../../sharing/rows.tsx";
import { Deadline, milestoneOf } from "../../../tasks/columns.tsx";
import { type Item, milestoneState, stateOf } from "../../../tasks/form/items.ts";
import { words } from "../../../tasks/form/words.ts";
import { isDeal } from "../../../tasks/task.ts";
import { words as listWords } from "../../../tasks/words.ts";
import { moment, period } from "../../../time.ts";

const BuyerDetails = withPortal(() => import("../../../invoices/BuyerDetails.tsx"));

type Row = readonly [string, ComponentChildren];

const text = (value: string | undefined) => value && <UserText text={value} most={400} />;
const choice = (field: string, value: string | undefined) =>
  value && value !== "unspecified" && optionLabel(field, value);
const reading = (of: Shape<"MeterReading"> | undefined) =>
  of && `${count(of.units ?? 0)} · ${meteringWords()[of.final ? "final" : "soFar"]}`;
const organisation = (oid: string | undefined) => oid && <Organisation oid={oid} />;
const time = (seconds: string | undefined) => Number(seconds) > 0 && moment(`${seconds}000`);

/** `isBrief` keeps only the rows that identify an item of a batch, and the contents of an application. */
export function TaskFacts({ item, isBrief }: { item: Item; isBrief?: boolean }) {
  const say = words().facts;
  const common = listWords();
  const { title, party, amountMinor, currency, paid_to, fields, next, registration } = item;
  const role = (["buyer", "seller", "payee", "objector", "applicant", "maker"] as const).find(
    (name) => fields[name] === party,
  );
  const parties = registration?.applicants?.length
    ? listed(registration.applicants.map(organisation))
    : organisation(party);
  const account = paid_to && [
    text(paid_to.bank_name && `${paid_to.bank_name} ${paid_to.last_four} `),
    paid_to.status === "not registered" && say.unregistered,
    paid_to.status === "withdrawn since" && say.withdrawn,
  ];
  const brief: Row[] = [
    [dealWords().orderNumber, isDeal(item) && orderNumber(item)],
    [common.dataOrProduct, title && <TitleName id={title} />],
    [role ? common[role === "maker" ? "applicant" : role] : common.organisation, !item.payment && parties],
    [common.applicant, item.applicants?.[0] && listed(item.applicants.map(organisation))],
    [say.debtor, organisation(item.payment?.from)],
    [say.creditor, organisation(item.payment?.to)],
    [
      item.isMetered ? meteringWords().budget : common.amount,
      amountMinor && [money(amountMinor, currency), <div class="quiet">{milestoneOf(item)}</div>],
    ],
    [say.agreedPrice, item.agreedMinor && <strong>{money(item.agreedMinor, currency)}</strong>],
    [say.account, account],
    [say.transferReference, item.transfer_reference],
    ...sharingRows(item),
    [
      securityWords()[Number(next.occasion) ? "year" : "cause"],
      next.occasion && !item.payment && <Occasion of={next.occasion} />,
    ],
  ];
  const deadline: Row = [common.deadline, next.due_ms && <Deadline task={item} />];
  const { from, to: until } = next.scope ?? {};
  if (from && until) brief.push([say.period, period(BigInt(Date.parse(from)), BigInt(Date.parse(until)))]);
  const rows = isBrief
    ? [...brief, ...applicationRows(item)]
    : [
        ...brief,
        ...dealRows(item),
        ...applicationRows(item),
        ...objectionRows(item),
        ...capRows(item),
        deadline,
      ];
  const sale = settledIn(item);
  return (
    <>
      <Facts rows={rows} />
      {sale && <BuyerDetails contract={item.id} exchange={sale.exchange} />}
    </>
  );
}

const settledIn = (item: Item) =>
  /^(settle|send_invoice)/.test(item.next.action) ? stateOf(item, "contract") : undefined;

function sharingRows(item: Item): Row[] {
  const entry = stateOf(item, "catalogue");
  const request = stateOf(item, "share");
  return entry ? revisionRows(entry) : request ? requestRows(request, item.conditions) : [];
}

function dealRows(item: Item): Row[] {
  const say = words().facts;
  const order = stateOf(item, "order");
  const payout = stateOf(item, "payout");
  const dispute = stateOf(item, "dispute");
  const milestone = milestoneState(item);
  const settled = settledIn(item);
  const seller = (settled ?? dispute)?.seller;
  const split = settled && to("object", "agreement", settled.agreement, String(settled.agreement_version));
  return [
    [dealWords().quantity, order && !item.isMetered && quantityText(order.quantity, item.ordered?.unit)],
    [meteringWords().month, milestone?.trigger === "usage" && milestone.due_s !== "0" && monthOf(milestone)],
    [meteringWords().sellerCount, reading(item.usage?.seller_count)],
    [meteringWords().buyerCount, reading(item.usage?.buyer_count)],
    [dealWords().purpose, order?.purpose && <CodeLabel list="purposes" code={order.purpose} />],
    [words().region, text(order?.territory && regionName(order.territory))],
    [dealWords().exchange, organisation(payout?.exchange)],
    [say.method, choice("mode", milestone?.mode)],
    [say.delivered, time(milestone?.delivered_at_s)],
    [say.accepted, time(milestone?.accepted_at_s)],
    [words().seller, seller !== item.party && organisation(seller)],
    [say.split, split && <a href={split}>{say.viewShares}</a>],
    ...(dispute ? claimRows(dispute) : []),
    [say.requested, time(payout?.ordered_at_s)],
  ];
}

function applicationRows(item: Item): Row[] {
  const say = words().facts;
  const asset = stateOf(item, "asset")?.description;
  const product = item.version?.description;
  const description = asset ?? product;
  if (!description) return [];
  const { basis, restrictions, rights = asset?.rights_claimed ?? [] } = item.registration ?? {};
  const isOwn = item.next.actors?.includes(stateOf(item, "asset")?.applicant ?? "");
  const sources = [
    ...(asset?.sources ?? []).map(({ how, asset: id }) => (id ? <TitleName id={id} /> : choice("how", how))),
    ...(product?.inputs ?? []).map(({ subject = "" }) => <TitleName id={subject} />),
  ];
  return [
    [say.description, text(asset?.summary)],
    [product ? say.productType : words().type, choice("form", asset?.form ?? product?.kind)],
    [say.dataClass, choice("asset_class", asset?.asset_class)],
    [say.grade, description.grade],
    [words().personalInformation, choice("personal_information", description.personal_information)],
    [words().industry, text((isOwn ? sectorName : industryName)(asset?.industry ?? ""))],
    [words().region, text((isOwn ? provinceName : regionName)(asset?.region ?? ""))],
    [words().sources, sources.length > 0 && listed(sources)],
    [
      say.rights,
      rights.length > 0 &&
        rights.map((right) => <div>{capitalised(wordFor(ledgerWords().rights, right))}</div>),
    ],
    [say.basis, Object.entries(sellWords().origins).find(([name]) => name === basis)?.[1]],
    [say.restrictions, text(restrictions)],
  ];
}

function capRows(item: Item): Row[] {
  const year = stateOf(item, "operation_year");
  if (!year) return [];
  const say = words().facts;
  const { currency, settled_minor = "0", refunded_minor = "0", revenue_cap } = year;
  const caps = item.caps?.map(({ id, fields }) => (
    <div>
      <TitleName id={id} /> · {priceCap(fields)}
    </div>
  ));
  return [
    [securityWords().year, year.year],
    [say.income, money(BigInt(settled_minor) - BigInt(refunded_minor), currency)],
    [say.revenueCap, money(revenue_cap?.cap_minor ?? "0", currency)],
    [say.priceCaps, caps],
  ];
}

function objectionRows(item: Item): Row[] {
  const say = words().facts;
  const { ground, note, answers = [] } = stateOf(item, "objection") ?? {};
  const replies = answers.map(({ by, note }) => (
    <p>
      {organisation(by)}
      <br />
      {text(note)}
    </p>
  ));
  return [
    [say.ground, choice("ground", ground)],
    [say.description, text(note)],
    [say.replies, replies.length > 0 && replies],
  ];
}
