// An operation with a certified product, and the records that its tests share.
#pragma once

#include <gmock/gmock.h>

#include "ledger/tasks.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/operation_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {

// The operation runs from spring 2023 to early 2024.
class Operations : public ::testing::Test {
 protected:
  explicit Operations(const TestChain::Options& options = {.rules = TestChain::rules_from(3)})
      : chain(options) {}
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  void wait_until(Seconds time) {
    chain.set_time_ms(ledger_ms(time));
    chain.execute({});
  }
  static Seconds at(const char* date) { return parse_time(date).value(); }
  template <class Body, class Change>
  static RecordSpec altered(RecordSpec record, Change change) {
    auto body = parse_canonical<Body>(record.body, Code::E_FORMAT).value();
    change(body);
    record.body = serialise_canonical(body);
    return record;
  }

  static RecordSpec by(const std::string& author, const proto::AuthorisedOperation& body) {
    return spec(author, kRecordOperation, body);
  }
  static RecordSpec jointly(const proto::AuthorisedOperation& body, const std::string& with = "merchant") {
    return spec("department", kRecordOperation, body, {with});
  }
  RecordSpec authorise(const std::string& name, Seconds to_s = at("2025-01-01")) {
    return jointly(operation_authorise_body(chain.oid(name), to_s), name);
  }
  ShortId resource(const std::string& title) {
    return certified(chain, "department", public_asset_body(title));
  }
  void cap(std::int64_t micros) { chain.must(by("department", price_cap_body(op.id, sale.product, micros))); }
  void list(std::int64_t price_minor = 50) {
    cap(price_minor * kMicrosPerMinor);
    sale.listing = chain.made_by(chain.listing_spec("merchant", sale, price_minor));
  }
  RecordSpec order(std::int64_t total_minor, const std::string& purpose = "research") {
    return altered<proto::Order>(chain.order_spec("buyer", sale.listing, total_minor, 1, 1, kDay),
                                 [&](auto& body) { body.mutable_place()->set_purpose(purpose); });
  }
  ShortId contract(std::int64_t total_minor = 50) {
    chain.fund("buyer", total_minor);
    return chain.signed_contract(sale, "merchant", "buyer", {total_minor});
  }
  void complete_free_deal() {
    const ShortId placed = chain.made_by(order(0, "public-interest"));
    chain.must(chain.order_accept_spec("merchant", placed));
    proto::Contract body = chain.sign_body(placed, {0});
    body.mutable_sign()->mutable_licence()->set_purposes(0, "public-interest");
    const ShortId deal = chain.made_by(chain.sign_spec(body, "merchant", "buyer"));
    chain.deliver("merchant", deal, 1);
    chain.must(chain.accept_spec("buyer", deal, 1));
    EXPECT_EQ(chain.milestone(deal, 1).status(), proto::CONTRACT_STATUS_CLOSED);
  }
  RecordSpec transfer(const ShortId& title, const std::string& holder = "department") {
    return spec(holder + ".cdo", kRights, transfer_body(chain, title, holder, {{"buyer", 1}}, 1),
                {"buyer.cdo", "registrar"});
  }
  RecordSpec pledge(const ShortId& title, const std::string& holder = "department") {
    accredit(chain, "broker");
    chain.must(spec("broker", kRecordAttest, valuation_body(title, chain.oid(holder)), {holder}));
    return spec(holder + ".cdo", kRecordPledge, pledge_open_body(title, 1, chain.oid("bank"), chain.now_s()),
                {"bank", "registrar"});
  }
  static RecordSpec approval(const ShortId& request) {
    proto::TitleDecision body;
    body.mutable_answer()->set_title_request(id_text(request));
    return title_spec("registrar", kCertify, 2, body);
  }
  // The outcomes of every way in which a department could use an asset outside an operation.
  std::vector<std::string> direct_uses(const ShortId& asset) {
    const ShortId agreement = chain.agree("department", asset, all_to(chain.oid("department")));
    proto::AssetRegister copy = asset_body("Copy");
    proto::AssetSource& source = *copy.mutable_description()->mutable_sources(0);
    source.set_how(proto::SOURCE_KIND_DERIVED);
    source.set_asset(id_text(asset));
    proto::TitleUpdate change;
    change.mutable_change()->set_subject(id_text(asset));
    *change.mutable_change()->mutable_description() = asset_state(chain, asset).description();
    change.mutable_change()->mutable_description()->set_asset_class(proto::ASSET_CLASS_ENTERPRISE);
    return {submit(spec("department", kContract,
                        chain.contract_body("department", "buyer", asset, agreement, {100}), {"buyer"})),
            submit(transfer(asset)),
            submit(pledge(asset)),
            submit(spec("department", kLicence, licence_body(chain, asset, "merchant"), {"merchant"})),
            submit(chain.product_spec("department", asset, "Own product")),
            submit(spec("department.cdo", kAssetRegister, copy)),
            submit(approval(chain.made_by(spec("department", 7, change))))};
  }

  proto::OperationState state() { return chain.read<proto::OperationState>(operation_key(op.id)).value(); }
  proto::OperationYearState year(std::uint32_t number = 2023) {
    return chain.read<proto::OperationYearState>(operation_year_key(op.id, number)).value();
  }
  std::string tasks(const SubjectKey& key) {
    const auto read = [this](const SubjectKey& subject) { return chain.ledger().subject(subject); };
    const auto found = find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), {}).value();
    std::string text;
    for (const Task& task : found.front().tasks)
      text += fmt::format("{} {};", task.action, chain.name_of(task.actors.at(0)));
    for (const Duty& duty : found.front().duties) {
      if (duty.done_s == 0)
        text +=
            fmt::format("{} {} by {};", chain.name_of(duty.owed_by), duty.occasion, day_key(duty.due_s - 1));
    }
    return text;
  }

  TradeChain chain;
  TestOperation op{chain};
  OnSale& sale = op.sale;
};

class RegionalOperations : public Operations {
 protected:
  RegionalOperations()
      : Operations({.rules = TestChain::rules_from(3), .scopes = {{"department", {"350200", ""}}}}) {
    for (const auto& [name, region] : {std::pair("fujian", 35U), {"guangdong", 44U}}) {
      auto entry = chain.organisation_entry(name, test_oid(900 + region), {proto::ORG_KIND_REGULATOR}, "");
      entry.mutable_profile()->set_region(std::to_string(region * 10'000));
      admit_by_resolution(chain, entry);
    }
  }
};

}  // namespace circula::ledger::testing
