// I25, and the gates of I41 that security/gates_test.cpp does not cover. Violations are planted in the effects of an
// honest chain.
#include "ledger/audit/audit_gates.h"

#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/pledges/pledge.h"
#include "tests/ledger/security/personal_market.h"

namespace circula::ledger::testing {
namespace {

// Returns false to drop the effect.
using EffectPlanter = std::function<bool(const SubjectKey&, Effect&)>;

class GatesAudit : public PersonalMarket {
 protected:
  // The invariants that are violated. The rule is saved and restored before the last block.
  std::string violated(const EffectPlanter& plant) {
    auto rule = make_gates_rule();
    AuditFindings findings;
    const auto follow = [&](std::uint64_t index, const proto::IndexedEntry& row) {
      if (row.height() == chain.ledger().position().height) rule = restored(*rule);
      std::vector<AppliedEffect> effects;
      for (const proto::IndexedEffect& stored : row.effects()) {
        Effect effect = decode_effect(crypto::as_bytes(stored.effect())).value();
        if (plant(stored.subject(), effect)) effects.push_back({stored.subject(), encode(effect)});
      }
      const Entry entry = decode_entry(crypto::as_bytes(row.entry())).value();
      rule->entry({index, row.height(), chain.time_ms(), entry, nullptr, {}, effects}, findings);
      return true;
    };
    chain.ledger().index().entries(0, follow, chain.ledger().position().log.size()).value();
    std::string rules;
    for (const AuditFinding& finding : findings.kept()) rules += (rules.empty() ? "" : " ") + finding.rule;
    return rules;
  }
  std::string without(std::string_view part_of_key) {
    return violated(
        [&](const SubjectKey& key, Effect&) { return key.find(part_of_key) == std::string::npos; });
  }
  std::string with_exports(void (*change)(proto::AttestationState&)) {
    return violated([&](const SubjectKey& key, Effect& effect) {
      if (key.find("/export/") == std::string::npos) return true;
      auto filed = read_effect<proto::AttestationState>(effect);
      change(filed);
      effect.fields = filed.SerializeAsString();
      return true;
    });
  }

 private:
  static std::unique_ptr<AuditRule> restored(AuditRule& rule) {
    AuditMemory written;
    rule.remember(written);
    const Bytes saved = written.take();
    AuditMemory read(saved);
    auto copy = make_gates_rule();
    copy->remember(read);
    return copy;
  }
};

TEST_F(GatesAudit, finds_an_uncounted_export_and_a_route_that_is_too_light) {
  relocate(chain, "buyer", "81");
  chain.must(exported(asset, kExemptRoute, 60'000));
  EXPECT_EQ(without("exports/"), "I25");
  EXPECT_EQ(with_exports([](auto& filed) { filed.set_to_s(filed.to_s() + 1); }), "I25");
  chain.must(exported(asset, kContractRoute, 40'000));
  EXPECT_EQ(with_exports([](auto& filed) { filed.mutable_export_()->set_route(kExemptRoute); }), "I25");
}

TEST_F(GatesAudit, finds_a_listing_without_compliance_and_an_assessor_without_a_credential) {
  const ShortId id = chain.made_by(product(classified({of_asset(asset)}, kPersonal)));
  turn_on(chain, "compliance_required");
  chain.must(with(filing(attest_body(proto::ATTESTATION_KIND_COMPLIANCE, title_scope(id, 1)), "broker"),
                  {"provider"}));
  const ShortId listing = offer(id).listing;
  EXPECT_EQ(without("/credential/"), "I41");
  EXPECT_EQ(without("/compliance/1"), "I41");
  proto::Listing body;
  body.mutable_suspend()->set_listing(id_text(listing));
  chain.must(spec("provider", kListing, body, {"exchange"}));
  body.mutable_resume()->set_listing(id_text(listing));
  chain.must(spec("provider", kListing, body, {"exchange"}));
  EXPECT_EQ(without("/compliance/1"), "I41 I41");
}

TEST_F(GatesAudit, finds_a_pledge_without_a_valuation_and_its_enforcement_without_a_risk_assessment) {
  chain.must(with(filing(valuation_body(asset, chain.oid("provider")), "broker"), {"provider"}));
  proto::Pledge body;
  proto::PledgeOpen& open = *body.mutable_open();
  open.set_subject(id_text(asset));
  open.set_right(proto::RIGHT_KIND_OPERATION);
  open.set_ppm(400'000);
  open.set_lender(chain.oid("bank"));
  open.set_secured_minor(1'000);
  open.set_currency("CNY");
  open.set_maturity_s(chain.now_s() + kDay);
  const ShortId pledge =
      chain.made_by(with(spec("provider", kRecordPledge, body), {"provider", "bank", "registrar"}));
  EXPECT_EQ(without("/valuation/"), "I41");

  chain.advance_ms(2 * kDayMs);
  proto::PledgeEnforce& enforce = *body.mutable_enforce();
  enforce.set_pledge(id_text(pledge));
  enforce.set_subject(id_text(asset));
  enforce.set_right(proto::RIGHT_KIND_OPERATION);
  enforce.set_ppm(400'000);
  enforce.set_to(chain.oid("buyer"));
  enforce.set_regulator(chain.oid("regulator"));
  *enforce.mutable_document() = data_digest("judgment");
  const RecordSpec sale =
      with(spec("bank", kRecordPledge, body), {"bank", "buyer", "registrar", "regulator"});
  EXPECT_EQ(submit(sale), "E_ASSESS_MISSING");
  chain.must(risk(asset, "buyer", "bank"));
  chain.must(sale);
  EXPECT_EQ(without("/risk/"), "I41");
}

}  // namespace
}  // namespace circula::ledger::testing
