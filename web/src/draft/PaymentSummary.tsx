import { count, money } from "../amount.ts";
import { Facts } from "../components/Facts.tsx";
import { UserText } from "../components/UserText.tsx";
import { Purposes } from "../ledger/deal/Purposes.tsx";
import { words as dealWords } from "../ledger/deal/term_words.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { regionName } from "../ledger/places.ts";
import { choiceTitle } from "../ledger/words.ts";
import { day, isoDay, lastValid, month } from "../time.ts";
import type { Payment } from "./payment.ts";
import { nameIn, type ProvenState } from "./review/proven.ts";
import { Party } from "./review/Summary.tsx";
import { words } from "./words.ts";

interface Props {
  readonly of: Payment;
  readonly state: ProvenState;
  readonly nowMs: number;
}

export function PaymentSummary({ of: payment, state, nowMs }: Props) {
  const {
    about,
    seller,
    totalMinor,
    nowMinor,
    currency,
    quantity = 1,
    firstMonth,
    milestones = [],
    forum,
    term,
  } = payment;
  const { acts, modes, purposes, territory, from_s, to_s, uses_max, retention_days } = payment.licence ?? {};
  const [say, deal] = [words().payment, dealWords()];
  // A standing offer's parties are not in the record, so the review has no proof of their names.
  const party = (oid: string | undefined) =>
    oid && (nameIn(state, oid) ? <Party oid={oid} state={state} /> : <Organisation oid={oid} />);
  const isBudget = firstMonth || milestones.some(({ trigger }) => trigger === "usage");
  const schedule = milestones.map(({ amount_minor = "0", due_s = "0", trigger }) => {
    const when =
      trigger === "usage"
        ? month(isoDay(`${due_s}000`).slice(0, 7))
        : due_s === "0"
          ? say.noDate
          : say.by(lastValid(due_s));
    return <div>{milestones.length > 1 ? `${when} · ${money(amount_minor, currency)}` : when}</div>;
  });
  return (
    <>
      <Facts
        rows={[
          [
            deal.product,
            <strong>
              <UserText text={nameIn(state, about) ?? about} />
            </strong>,
          ],
          [deal.seller, party(seller)],
          [
            deal.quantity,
            firstMonth ? say.months(quantity, month(firstMonth)) : quantity > 1 && count(quantity),
          ],
          [
            say.paidUntil,
            term?.until_s && (
              <>
                <strong>{lastValid(term.until_s)}</strong>
                {term.renews_s && (
                  <div class="quiet">
                    {say.renews(lastValid(term.renews_s))}
                    {!term.is_api && say.lastWeeks}
                  </div>
                )}
              </>
            ),
          ],
          [deal.purpose, <Purposes of={purposes} />],
          [deal.acts, acts?.map(choiceTitle).join(" · ")],
          [deal.territory, territory?.map(regionName).join(" · ")],
          [deal.uses, Number(uses_max) > 0 && count(uses_max ?? 0)],
          [deal.validFrom, Number(from_s) * 1000 > nowMs && day(Number(from_s) * 1000)],
          [deal.licence, to_s && say.until(lastValid(to_s))],
          [deal.deletion, retention_days ? deal.withinDays(retention_days) : undefined],
          [deal.stages.delivery, modes && [modes.map(choiceTitle).join(" · "), schedule]],
          [
            deal.stages.acceptance,
            payment.acceptance_days ? say.acceptance(payment.acceptance_days) : undefined,
          ],
          [deal.arbitrator, party(forum)],
          [say.now, nowMinor > 0n && nowMinor !== totalMinor && money(nowMinor, currency)],
        ]}
      />
      <p class="spread payment-total">
        {isBudget ? say.budget : deal.total}
        <strong class="key-value">{totalMinor > 0n ? money(totalMinor, currency) : deal.free}</strong>
      </p>
    </>
  );
}
