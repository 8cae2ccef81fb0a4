// A fixture under rules 3, in which "provider" sells personal data and "broker" is an accredited assessor.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ledger/values/calendar.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {

class PersonalMarket : public ::testing::Test {
 protected:
  static constexpr auto kAnonymised = proto::PERSONAL_INFORMATION_ANONYMISED;
  static constexpr auto kDeidentified = proto::PERSONAL_INFORMATION_DEIDENTIFIED;
  static constexpr auto kPersonal = proto::PERSONAL_INFORMATION_PERSONAL;
  static constexpr auto kSensitive = proto::PERSONAL_INFORMATION_SENSITIVE;
  static constexpr auto kExemptRoute = proto::EXPORT_ROUTE_EXEMPT;
  static constexpr auto kContractRoute = proto::EXPORT_ROUTE_CONTRACT;
  static constexpr auto kAssessmentRoute = proto::EXPORT_ROUTE_ASSESSMENT;

  explicit PersonalMarket(const RuleBook& book = rule_book())
      : chain({.rules = TestChain::rules_from(3),
               .book = &book,
               .time_ms = ledger_ms(*parse_time("2026-03-02"))}) {
    accredit(chain, "broker");
  }
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  void wait_until(std::string_view time) { chain.set_time_ms(ledger_ms(*parse_time(time))); }
  // Adds the officer and the CDO of each organisation, as important data requires.
  static RecordSpec with(RecordSpec record, const std::vector<std::string>& names) {
    for (const std::string& name : names) {
      for (const std::string& key : {name, name + ".cdo"}) {
        if (key != record.author && std::ranges::count(record.signers, key) == 0)
          record.signers.push_back(key);
      }
    }
    return record;
  }

  static RecordSpec filing(const proto::Attest& body, const std::string& by = "provider") {
    return spec(by, kRecordAttest, body);
  }
  proto::AttestationScope towards(const ShortId& title, const std::string& to = "buyer",
                                  const std::string& from = "provider") const {
    return client_scope(title, chain.oid(from), chain.oid(to));
  }
  RecordSpec risk(const ShortId& title, const std::string& to = "buyer",
                  const std::string& from = "provider") const {
    return filing(attest_body(proto::ATTESTATION_KIND_RISK, towards(title, to, from)), from);
  }
  RecordSpec exported(const ShortId& title, proto::ExportRoute route = kExemptRoute,
                      std::uint64_t persons = 60'000) const {
    return filing(export_body(towards(title), route, persons));
  }
  static RecordSpec deidentification(const ShortId& product, std::uint32_t version = 1) {
    return spec("broker", kRecordAttest,
                attest_body(proto::ATTESTATION_KIND_DEIDENTIFICATION, title_scope(product, version)),
                {"provider"});
  }
  void revoke_basis(const ShortId& of) {
    chain.must(filing(attest_revoke_body(proto::ATTESTATION_KIND_BASIS, title_scope(of))));
  }

  // Certified, with a basis for the purpose.
  ShortId personal_asset(const std::string& title, proto::PersonalInformation level = kPersonal,
                         const std::string& purpose = "research") {
    const ShortId id = registered(chain, "provider", personal_asset_body(title, level));
    chain.must(filing(lawful_basis_body(id, purpose)));
    certify(chain, id, "provider");
    return id;
  }
  static proto::ProductDescription classified(std::vector<proto::ProductInput> inputs,
                                              proto::PersonalInformation level, std::uint32_t grade = 2) {
    proto::ProductDescription made = description("Scores", std::move(inputs));
    made.set_personal_information(level);
    made.set_grade(grade);
    return made;
  }
  static RecordSpec product(const proto::ProductDescription& made) {
    return spec("provider.cdo", kProduct, product_body(made), {"provider"});
  }
  static RecordSpec version_2(const ShortId& of, const proto::ProductDescription& made) {
    return spec("provider.cdo", kProduct, version_body(of, 2, made), {"provider"});
  }
  // Certifies and lists the product.
  OnSale offer(const ShortId& id) {
    chain.certify(id, "provider");
    OnSale sale{id, chain.made_by(with(chain.agreement_spec("provider", id, all_to(chain.oid("provider"))),
                                       {"provider"}))};
    sale.listing = chain.made_by(with(chain.listing_spec("provider", sale, 1'000), {"provider", "exchange"}));
    return sale;
  }
  OnSale personal_offer() { return offer(chain.made_by(product(classified({of_asset(asset)}, kPersonal)))); }
  OnSale important_offer() {
    return offer(
        chain.made_by(product(classified({of_asset(chain.product("provider", "Grid"))}, kAnonymised, 5))));
  }

  DecidedChain chain;
  const ShortId asset = personal_asset("Loans");
};

}  // namespace circula::ledger::testing
