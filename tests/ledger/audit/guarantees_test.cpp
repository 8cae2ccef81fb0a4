// The guarantee checks, against exploits that rules 2 permit and against their honest counterparts.
#include <gtest/gtest.h>

#include "ledger/agreements/income.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/decisions/resolution.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

// The rules of the findings, then those of the legacy violations.
std::string violated_in(const AuditReport& report) {
  std::string rules;
  for (const AuditList* list : {&report.findings.broken(), &report.guarantees.legacy}) {
    for (const AuditFinding& one : list->kept) rules += (rules.empty() ? "" : " ") + one.rule;
  }
  return rules;
}

// Audits one block at a time, so that every fact must survive in the saved audit.
AuditReport audit_block_by_block(TestChain& chain) {
  const GenesisFile genesis = chain.genesis_file();
  MemoryStorage blocks;
  AuditOptions options;
  options.rules = &chain.book();
  options.keeps_end = true;
  AuditReport report;
  for (const Block& block : chain.blocks()) {
    WriteBatch batch;
    batch.put(chain_key(block.frame.header.height), encode_block(block));
    blocks.write(batch).value();
    StoredChain stored(blocks);
    report = audit_chain({genesis, stored, ""}, options).value();
    options.begin = report.end;
  }
  return report;
}

class GuaranteeChecks : public ::testing::Test {
 protected:
  explicit GuaranteeChecks(const TestChain::Options& options = {.rules = 2}) : chain_(options) {}

  void TearDown() override {
    const AuditReport whole = audit_of(chain_).value(), resumed = audit_block_by_block(chain_);
    EXPECT_EQ(resumed.guarantees.legacy.count, whole.guarantees.legacy.count);
    EXPECT_EQ(resumed.earlier.count + resumed.findings.count(), whole.findings.count());
  }
  std::string violated() { return violated_in(audit_of(chain_).value()); }

  void license(std::uint32_t royalty_ppm, proto::Exclusivity exclusivity = proto::EXCLUSIVITY_NONE) {
    proto::Licence body = licence_body(chain_, asset_, "vendor-b");
    body.mutable_grant()->set_royalty_ppm(royalty_ppm);
    body.mutable_grant()->mutable_terms()->set_exclusivity(exclusivity);
    chain_.must(spec("provider", kLicence, body, {"vendor-b"}));
  }
  proto::ProductInput licensed() const {
    proto::ProductInput input = of_asset(asset_);
    input.set_basis(proto::INPUT_BASIS_LICENCE);
    return input;
  }
  ShortId derive(const std::string& maker, const proto::ProductInput& input) {
    return chain_.made_by(spec(maker + ".cdo", kProduct, product_body(description("index", {input}))));
  }
  ShortId certified_product(const std::string& maker, const proto::ProductInput& input) {
    const ShortId product = derive(maker, input);
    chain_.certify(product, maker);
    return product;
  }
  void add_version(const std::string& maker, const ShortId& product, const proto::ProductInput& input) {
    chain_.must(spec(maker + ".cdo", kProduct, version_body(product, 2, description("index", {input}))));
  }
  RevenueAgreement all_for(const std::string& name) const { return all_to(chain_.oid(name)); }
  // The licensee takes `first_ppm` before a royalty of 20%.
  RevenueAgreement royalty_after(std::int64_t first_ppm) const {
    RevenueAgreement terms = all_for("vendor-b");
    terms.steps.insert(terms.steps.begin(),
                       {PercentStep{chain_.oid("vendor-b"), first_ppm, ShareBase::kGross, 0, {}, {}},
                        RoyaltyStep{ShareBase::kGross, {{product_name(asset_), 200'000}}}});
    return terms;
  }
  void sell(const ShortId& product, const RevenueAgreement& terms) {
    (void)chain_.sell("vendor-b", product, chain_.agree("vendor-b", product, terms), 1'000'003);
  }
  void give_use(const ShortId& title, const std::string& to) {
    proto::Rights body = transfer_body(chain_, title, "provider", {{to, 1}}, 1);
    body.mutable_transfer()->set_right(proto::RIGHT_KIND_USE);
    chain_.must(with_registrar(chain_, chain_.by_cdos(kRights, body, {"provider", to})));
  }
  ShortId freeze(proto::RegFreeze order) {
    order.set_reason("an inquiry");
    *order.mutable_document() = data_digest("order");
    proto::RegOrder body;
    *body.mutable_freeze() = std::move(order);
    return chain_.made_by(spec("regulator", 33, body));
  }
  ShortId freeze_asset(bool with_products) {
    proto::RegFreeze order;
    order.set_subject(id_text(asset_));
    order.set_with_products(with_products);
    return freeze(order);
  }
  void adopt(const std::string& content, const std::string& national_no) {
    proto::TitleDecision body;
    proto::TitleAdoption& adoption = *body.mutable_adopt();
    *adoption.mutable_description() = asset_body(content).description();
    adoption.set_applicant(chain_.oid("provider"));
    adoption.set_national_no(national_no);
    adoption.set_valid_to_s(chain_.now_s() + kYearSeconds);
    adoption.add_holding()->set_oid(chain_.oid("provider"));
    adoption.mutable_holding(0)->set_ppm(1'000'000);
    *adoption.mutable_extract() = data_digest("extract");
    chain_.must(title_spec("exchange", kCertify, 2, body));
  }
  ShortId guaranteed_agreement() {
    RevenueAgreement terms = all_for("provider");
    terms.steps = {SplitStep{{part(chain_.oid("provider"), 700'000), part(chain_.oid("vendor-b"), 300'000)}}};
    terms.guarantees = {{chain_.oid("vendor-b"), chain_.oid("provider"), 50'000}};
    const ShortId agreement = chain_.agree("provider", chain_.product("provider", "rails"), terms);
    chain_.advance_ms(200 * kDayMs);
    return agreement;
  }
  void close(const ShortId& agreement, const char* from, const char* to) {
    chain_.must(chain_.close_spec("vendor-b", agreement, start_of_day(parse_date(from).value()),
                                  start_of_day(parse_date(to).value())));
  }
  proto::Proposal release_of(const std::string& name) const {
    proto::Proposal proposal;
    proposal.mutable_release()->set_oid(chain_.oid(name));
    return proposal;
  }
  void replace_bank() {
    require_ok(chain_.propose(chain_.admission("bank-2", {proto::ORG_KIND_BANK}), {"regulator"}));
    for (const char* exchange : {"exchange", "exchange-2"}) {
      proto::Proposal proposal;
      proto::BankChange& change = *proposal.mutable_bank();
      change.set_exchange(chain_.oid(exchange));
      change.set_currency("CNY");
      change.set_before(chain_.oid("bank"));
      change.set_after(chain_.oid("bank-2"));
      require_ok(chain_.propose(proposal, {"regulator", "bank-2"}));
    }
    chain_.advance_ms(2'000);
  }

  DecidedChain chain_;
  ShortId asset_ = chain_.product("provider", "roads");
  ShortId agreement_ = chain_.agree("provider", asset_, all_for("provider"));
};

TEST_F(GuaranteeChecks, compare_a_royalty_with_the_income_received) {
  license(200'000);
  sell(certified_product("vendor-b", licensed()), royalty_after(800'000));
  EXPECT_EQ(violated(), "");
  sell(certified_product("vendor-b", licensed()), royalty_after(800'010));
  EXPECT_EQ(violated(), "royalties/underpaid");
  const std::string json = audit_json(audit_of(chain_).value());
  for (const char* part :
       {R"("findings":0)", R"("observations":0)", "paid 1,999.91 CNY", "requires 2,000.00 CNY",
        R"("guarantees":{"checked":true,"legacy_violations":1,"details":[{"rule":"royalties/underpaid")"})
    EXPECT_NE(json.find(part), std::string::npos) << part << " in " << json;
}

TEST_F(GuaranteeChecks, follow_a_royalty_through_a_wrapper) {
  license(200'000);
  const ShortId inner = certified_product("vendor-b", licensed());
  sell(certified_product("vendor-b", of_product(inner, 1, proto::INPUT_BASIS_RIGHT)), all_for("vendor-b"));
  EXPECT_EQ(violated(), "royalties/underpaid");
}

TEST_F(GuaranteeChecks, judge_a_deal_by_its_version_and_by_the_rules_at_its_signing) {
  license(200'000);
  const ShortId product = certified_product("vendor-b", of_asset(chain_.product("vendor-b", "own")));
  const ShortId agreement = chain_.agree("vendor-b", product, all_for("vendor-b"));
  const ShortId before = chain_.contract("vendor-b", "buyer", product, agreement, {10'000});
  add_version("vendor-b", product, licensed());
  const ShortId after = chain_.contract("vendor-b", "buyer", product, agreement, {20'000});
  (void)chain_.settle("vendor-b", "buyer", before, 1, 10'000);
  EXPECT_EQ(violated(), "");
  chain_.upgrade_to(3);
  (void)chain_.settle("vendor-b", "buyer", after, 1, 20'000);
  EXPECT_EQ(violated(), "royalties/underpaid");
}

TEST_F(GuaranteeChecks, find_a_settlement_from_a_frozen_hold) {
  const OnSale sale = chain_.put_on_sale("provider", "rails", 1'000, all_for("provider"));
  chain_.fund("buyer", 1'000);
  const ShortId contract = chain_.signed_contract(sale, "provider", "buyer", {1'000});
  chain_.must(chain_.hold_spec("buyer", contract, 1, 1'000));
  proto::RegFreeze order;
  order.set_organisation(chain_.oid("buyer"));
  freeze(order);
  chain_.deliver("provider", contract, 1);
  chain_.must(chain_.accept_spec("buyer", contract, 1));
  EXPECT_EQ(violated(), "");
  chain_.must(chain_.exchange_settle_spec("exchange", contract, 1, 1'000));
  EXPECT_EQ(violated(), "freezes/money_moved");
}

TEST_F(GuaranteeChecks, find_an_adopted_twin) {
  license(0, proto::EXCLUSIVITY_EXCLUSIVE);
  freeze_asset(false);
  adopt("rails", "SJ3512026070041");
  EXPECT_EQ(violated(), "");
  adopt("roads", "SJ3512026070042");
  EXPECT_EQ(violated(), "freezes/twin exclusivity/twin");
}

TEST_F(GuaranteeChecks, find_the_twin_of_a_title_that_inherits_a_freeze) {
  proto::AssetRegister copy = asset_body("rails");
  copy.mutable_description()->mutable_sources(0)->set_how(proto::SOURCE_KIND_DERIVED);
  copy.mutable_description()->mutable_sources(0)->set_asset(id_text(asset_));
  (void)certified(chain_, "provider", copy);
  freeze_asset(true);
  adopt("rails", "SJ3512026070041");
  EXPECT_EQ(violated(), "freezes/twin");
}

TEST_F(GuaranteeChecks, find_a_version_that_sheds_a_freeze) {
  const ShortId product = certified_product("provider", of_asset(asset_));
  const ShortId agreement = chain_.agree("provider", product, all_for("provider"));
  const ShortId contract = chain_.contract("provider", "buyer", product, agreement, {100, 100, 100});
  freeze_asset(false);
  (void)chain_.settle("provider", "buyer", contract, 1, 100);
  EXPECT_EQ(violated(), "");
  const ShortId order = freeze_asset(true);
  give_use(product, "merchant");
  add_version("provider", product, of_asset(chain_.product("provider", "rails")));
  (void)chain_.settle("provider", "buyer", contract, 2, 100);
  proto::RegOrder lifting;
  lifting.mutable_unfreeze()->set_reg_order(id_text(order));
  lifting.mutable_unfreeze()->set_reason("closed");
  chain_.must(spec("regulator", 33, lifting));
  (void)chain_.settle("provider", "buyer", contract, 3, 100);
  EXPECT_EQ(violated(), "freezes/title_moved freezes/product_changed freezes/sold");
}

TEST_F(GuaranteeChecks, exclude_holders_under_an_exclusive_licence_until_it_ends) {
  license(0, proto::EXCLUSIVITY_EXCLUSIVE);
  derive("vendor-b", licensed());
  EXPECT_EQ(violated(), "");
  derive("provider", of_asset(asset_));
  chain_.advance_ms(100 * kDayMs);
  derive("provider", of_asset(asset_));
  EXPECT_EQ(violated(), "exclusivity/derived");
}

TEST_F(GuaranteeChecks, exclude_only_later_holders_under_a_sole_licence) {
  license(0, proto::EXCLUSIVITY_SOLE);
  give_use(asset_, "merchant");
  derive("provider", of_asset(asset_));
  EXPECT_EQ(violated(), "");
  chain_.upgrade_to(3);
  derive("merchant", of_asset(asset_));
  EXPECT_EQ(violated(), "exclusivity/derived");
}

TEST_F(GuaranteeChecks, find_two_top_ups_within_a_month) {
  const ShortId agreement = guaranteed_agreement();
  close(agreement, "2023-04-15", "2023-05-15");
  close(agreement, "2023-05-15", "2023-06-15");
  close(agreement, "2023-07-01", "2023-07-02");
  EXPECT_EQ(violated(), "");
  close(agreement, "2023-07-02", "2023-07-03");
  EXPECT_EQ(violated(), "minimum_income/repeated");
}

TEST_F(GuaranteeChecks, find_an_institution_recovered_by_one_exchange) {
  chain_.must(
      spec("exchange", kKey, addition(chain_, "second", chain_.oid("exchange"), proto::KEY_USAGE_OFFICER)));
  chain_.must(spec("exchange", kKey, recovery(chain_, "new", chain_.oid("buyer")), {"second"}));
  chain_.must(spec("exchange", kKey, recovery(chain_, "agreed", chain_.oid("auditor")), {"second", "bank"}));
  EXPECT_EQ(violated(), "");
  chain_.must(spec("exchange", kKey, recovery(chain_, "stolen", chain_.oid("bank")), {"second", "buyer"}));
  EXPECT_EQ(violated(), "control/foreign_key");
}

TEST_F(GuaranteeChecks, find_a_regulator_that_vetoes_its_own_release) {
  require_ok(chain_.propose(release_of("auditor"), {}, "regulator"));
  require_ok(chain_.veto("regulator"));
  EXPECT_EQ(violated(), "");
  require_ok(chain_.propose(release_of("regulator"), {}, "regulator"));
  require_ok(chain_.veto("regulator"));
  EXPECT_EQ(violated(), "control/own_veto");
}

TEST_F(GuaranteeChecks, find_a_flood_of_learners) {
  proto::Govern body;
  for (unsigned id = 10; id < 31; ++id)
    *body.mutable_propose()->mutable_members()->add_add() =
        chain_.member(id, proto::MEMBER_ROLE_LEARNER, "exchange");
  chain_.must(spec("exchange", kGovern, body));
  EXPECT_EQ(violated(), "control/learners");
}

TEST_F(GuaranteeChecks, find_a_payout_without_a_bank) {
  chain_.fund("buyer", 1'000);
  chain_.pay_out("buyer", 400);
  (void)chain_.order_payout("buyer", 600);
  replace_bank();
  EXPECT_EQ(violated(), "");
  chain_.must(spec("regulator", kOrg, suspension(chain_.oid("bank"))));
  EXPECT_EQ(violated(), "payouts/bank_suspended");
  chain_.upgrade_to(3);
  require_ok(chain_.propose(release_of("bank"), {"regulator"}));
  EXPECT_EQ(violated(), "payouts/bank_suspended payouts/bank_exited");
}

TEST_F(GuaranteeChecks, find_income_of_a_payee_that_has_exited) {
  const OnSale sale = chain_.put_on_sale("provider", "rails", 1'000, royalty_after(100'000));
  chain_.fund("buyer", 1'000);
  const ShortId contract = chain_.signed_contract(sale, "provider", "buyer", {1'000});
  RevenueAgreement next = all_for("provider");
  next.steps.insert(next.steps.begin(), royalty_after(0).steps[1]);
  chain_.advance_ms(2'000);
  chain_.next_version("provider", sale.agreement, sale.product, 2, next);
  chain_.advance_ms(2'000);
  chain_.must(spec("vendor-b", kOrg, exit_of(chain_.oid("vendor-b")), {"exchange"}));
  EXPECT_EQ(violated(), "");
  (void)chain_.settle_whole("provider", "buyer", contract, 1, 1'000);
  EXPECT_EQ(violated(), "payouts/stranded");
}

// Rules 3 with bugs: the guards are missing, and GOVERN carries out a planted deed.
const RuleBook& book_without_guards() {
  static const std::vector<const Family*> families = [] {
    const auto correct = rule_book().find(3)->families();
    std::vector<const Family*> all(correct.begin(), correct.end());
    std::erase(all, &kFreezeGuardFamily);
    std::erase(all, &kExclusivityFamily);
    std::ranges::replace(all, &kResolutionFamily, &family_of_deeds());
    return all;
  }();
  static const Rules rules(3, families);
  static const Rules* const versions[] = {rule_book().find(1), rule_book().find(2), &rules};
  static const RuleBook book(versions);
  return book;
}

class BrokenGuarantees : public GuaranteeChecks {
 protected:
  BrokenGuarantees() : GuaranteeChecks({.rules = 3, .book = &book_without_guards()}) {}
  ~BrokenGuarantees() override { forget_deeds(); }

  void plant(Deed deed) {
    set_next_deed(std::move(deed));
    require_ok(chain_.enact());
  }
  void plant_top_up(const ShortId& agreement, const char* day, std::int64_t amount_minor) {
    plant([=, this](Execution& execution) {
      proto::AgreementPeriodClosed closed;
      closed.set_version(1);
      closed.set_from_s(start_of_day(parse_date(day).value()));
      closed.set_to_s(closed.from_s() + 2 * kDay_s);
      execution.change(agreement_key(agreement), 2801, closed,
                       *execution.read<proto::AgreementState>(agreement_key(agreement)));
      proto::IncomeBooked booked;
      booked.add_lines()->set_kind(proto::INCOME_KIND_TOP_UP);
      booked.mutable_lines(0)->set_amount_minor(amount_minor);
      execution.change(income_key(chain_.oid("vendor-b"), "CNY"), kEffectIncomeBooked, booked,
                       proto::IncomeState());
    });
  }
};

TEST_F(BrokenGuarantees, fail_the_audit_for_a_product_of_frozen_and_exclusive_data) {
  license(0, proto::EXCLUSIVITY_EXCLUSIVE);
  freeze_asset(false);
  derive("provider", of_asset(asset_));
  EXPECT_EQ(violated(), "G2 G3");
  EXPECT_FALSE(audit_of(chain_)->good());
}

TEST_F(BrokenGuarantees, fail_the_audit_for_a_sale_without_its_royalty_or_despite_exclusivity) {
  license(200'000, proto::EXCLUSIVITY_SOLE);
  for (const ShortId& sold : {derive("vendor-b", licensed()), asset_}) {
    plant([=, this](Execution& execution) {
      proto::ContractReported reported;
      *reported.mutable_report() =
          chain_.contract_body("provider", "buyer", sold, agreement_, {100}).report();
      reported.mutable_report()->clear_signed_at_s();
      proto::ContractState contract;
      contract.set_product(id_text(sold));
      contract.set_buyer(chain_.oid("buyer"));
      execution.change(contract_key(execution.new_id()), 1701, reported, contract);
      proto::EventSettled sale;
      sale.set_contract(id_text(execution.new_id()));
      sale.set_product(id_text(sold));
      sale.set_seller(chain_.oid("provider"));
      sale.set_buyer(chain_.oid("buyer"));
      sale.set_gross_minor(100);
      execution.change(event_key(execution.new_id()), 2301, sale, proto::EventState());
    });
  }
  EXPECT_EQ(violated(), "G1 G3");
}

TEST_F(BrokenGuarantees, fail_the_audit_for_a_repeated_or_excessive_top_up) {
  const ShortId agreement = guaranteed_agreement();
  close(agreement, "2023-04-01", "2023-05-01");
  close(agreement, "2023-05-01", "2023-06-01");
  EXPECT_EQ(violated(), "");
  plant_top_up(agreement, "2023-05-31", 1);
  plant_top_up(agreement, "2023-08-01", 50'001);
  EXPECT_EQ(violated(), "G4 G4");
}

TEST_F(BrokenGuarantees, fail_the_audit_for_money_that_no_bank_signed_and_nobody_can_withdraw) {
  chain_.must(spec("buyer", kOrg, exit_of(chain_.oid("buyer")), {"exchange"}));
  plant([this](Execution& execution) {
    proto::Posted posted;
    posted.add_lines()->set_amount_minor(5);
    posted.set_balance_minor(5);
    proto::AccountState state;
    state.set_balance_minor(5);
    const std::string& exchange = chain_.oid("exchange");
    execution.change(account_key("avail", chain_.oid("buyer"), exchange, "CNY"), kEffectPosted, posted,
                     state);
    execution.change(account_key("bank", exchange, exchange, "CNY"), kEffectPosted, posted, state);
  });
  EXPECT_EQ(violated(), "G5 G6");
}

TEST(SavedGuarantees, reject_a_damaged_or_missing_state) {
  GuaranteeAudit audit;
  MemoryStorage rows;
  TableStore tables(rows, 0);
  const auto save = [&audit] {
    AuditMemory memory;
    audit.save(memory);
    return memory.take();
  };
  Bytes saved = save();
  EXPECT_TRUE(audit.restore(saved, tables));
  saved.pop_back();
  EXPECT_FALSE(audit.restore(saved, tables));
  EXPECT_FALSE(audit.restore({}, tables));
}

}  // namespace
}  // namespace circula::ledger::testing
