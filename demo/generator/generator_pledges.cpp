#include "demo/generator/generator_pledges.h"

#include "demo/generator/generator_approvals.h"
#include "demo/generator/generator_assessments.h"
#include "demo/generator/generator_titles.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::ShortId;

constexpr std::uint16_t kGeneratedPledgeType = 13;
constexpr std::uint32_t kLoanSharePpm = 400'000;
constexpr std::int64_t kLoanDays = 182;
constexpr std::size_t kDefaultingPortfolio = 6;

// Has the title valued, and drafts a pledge that secures half of the share's value.
GeneratedDraft loan_draft(GeneratorYearPlan& year, const ShortId& title, std::size_t portfolio,
                          std::int64_t value_yuan) {
  const GeneratedOrganisation& holder = portfolio_owner(year.world, portfolio);
  const GeneratedOrganisation& bank = year.member("bank");
  write_attestation(year, generated_valuation(year, title, holder, value_yuan),
                    {&portfolio_assessor(year, portfolio).cdo(), &holder.cdo()});
  proto::Pledge body;
  proto::PledgeOpen& open = *body.mutable_open();
  open.set_subject(bytes_of(title));
  open.set_right(proto::RIGHT_KIND_OPERATION);
  open.set_ppm(kLoanSharePpm);
  open.set_lender(bank.oid);
  open.set_secured_minor(value_yuan * 100 * kLoanSharePpm / ledger::kWholePpm / 2);
  open.set_currency("CNY");
  open.set_maturity_s(year.diary.now_s() + kLoanDays * ledger::kSecondsPerDay);
  ledger::ReviewedState reviewed;
  for (const GeneratedProduct& product : year.products) {
    if (product.item.id == title && has_feature(year.rules, ledger::Feature::kReviewedState))
      reviewed[ledger::agreement_key(product.item.agreement)] = std::to_string(product.item.versions);
  }
  return year.diary.draft(kGeneratedPledgeType, body,
                          {&holder.cdo(), &bank.cdo(), &registrar_of(year.world).cdo()}, 1, nullptr,
                          reviewed);
}

ShortId open_loan(GeneratorYearPlan& year, const GeneratedDraft& draft, const char* label) {
  const ShortId pledge = object_of(year.diary.submit(draft));
  year.truth.labels[label].push_back(ledger::pledge_key(pledge));
  return pledge;
}

void begin_repaid_loan(GeneratorYearPlan& year) {
  const ShortId& title = product_of(year, kProviderPortfolio, 0).item.id;
  const ShortId pledge = open_loan(year, loan_draft(year, title, kProviderPortfolio, 4'000'000), "released");
  year.days_later(kLoanDays, [&year, pledge] {
    proto::Pledge body;
    body.mutable_release()->set_pledge(bytes_of(pledge));
    year.diary.write(kGeneratedPledgeType, body, {&year.member("bank").cdo()});
  });
}

void enforce_loan(GeneratorYearPlan& year, const ShortId& pledge, const ShortId& title) {
  const GeneratedOrganisation& holder = portfolio_owner(year.world, kDefaultingPortfolio);
  const GeneratedOrganisation& purchaser = year.member("merchant");
  proto::Pledge body;
  proto::PledgeEnforce& enforce = *body.mutable_enforce();
  enforce.set_pledge(bytes_of(pledge));
  enforce.set_to(purchaser.oid);
  *enforce.mutable_document() = generated_digest("enforcement");
  enforce.set_subject(bytes_of(title));
  enforce.set_right(proto::RIGHT_KIND_OPERATION);
  enforce.set_ppm(kLoanSharePpm);
  year.diary.write(
      kGeneratedPledgeType, body,
      {&year.member("bank").cdo(), &purchaser.cdo(), &registrar_of(year.world).cdo(), &holder.cdo()});
  year.truth.holders[{title, 'O'}] = {{holder.oid, ledger::kWholePpm - kLoanSharePpm},
                                      {purchaser.oid, kLoanSharePpm}};
  year.truth.moves[{title, 'O'}] = 2;
}

void begin_defaulted_loan(GeneratorYearPlan& year) {
  const GeneratedOrganisation& holder = portfolio_owner(year.world, kDefaultingPortfolio);
  const ShortId title = apply_for_title(
      year, holder, plain_description(year.seed, year.text({"Gearbox test runs", "齿轮箱试验记录"})));
  certify_after_notice(year, title, holder, [&year, title] {
    const ShortId pledge =
        open_loan(year, loan_draft(year, title, kDefaultingPortfolio, 1'500'000), "enforced");
    year.days_later(kLoanDays + 21, [&year, pledge, title] { enforce_loan(year, pledge, title); });
  });
}

void begin_outstanding_loan(GeneratorYearPlan& year) {
  const GeneratedAsset& product = product_of(year, kVendorPortfolio, 0).item;
  (void)open_loan(year, loan_draft(year, product.id, kVendorPortfolio, 5'000'000), "pledged");
  const GeneratedOrganisation& merchant = year.member("merchant");
  year.diary.write(11,
                   transfer_body({product.id, 'O'}, product.applicant->oid, merchant.oid, ledger::kWholePpm),
                   {&product.applicant->cdo(), &merchant.cdo(), &registrar_of(year.world).cdo()},
                   ledger::Code::E_ENCUMBERED, "transfer of pledged shares");
}

}  // namespace

void plan_pledges(GeneratorYearPlan& year) {
  year.at_day(95, [&year] { begin_defaulted_loan(year); });
  year.at_day(123, [&year] { begin_repaid_loan(year); });
  year.at_day(298, [&year] { begin_outstanding_loan(year); });
  year.at_day(kGeneratedLastDay, [&year] {
    const GeneratedDraft draft =
        loan_draft(year, product_of(year, kProviderPortfolio, 1).item.id, kProviderPortfolio, 2'000'000);
    leave_in_inbox(year, draft, {draft.signers.front()});
  });
}

}  // namespace circula::cli
