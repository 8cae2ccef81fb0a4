// Codes of members, their keys, assets, certificates and rights (records 1, 2, 6, 8, 11).
#include "ledger/assets/objection.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "tests/ledger/attest_records.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/operation_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/share_records.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/trade_records.h"
#include "tests/node/codes.h"

namespace circula::node {
namespace {

using namespace ledger::testing;
using testing::Codes;
namespace bodies = ledger::proto;

const std::string kMember = test_oid(500);

TEST_F(Codes, E_USCC) {
  refuses(spec("exchange", kOrg, ledger::testing::registration(chain, "member", "91350200M000100Y43")),
          "body.register.oid");
}

TEST_F(Codes, E_ORG_EXISTS) {
  admit(chain, "member", kMember);
  refuses(spec("exchange", kOrg, ledger::testing::registration(chain, "other", kMember)),
          "body.register.oid");
}

TEST_F(Codes, E_OPEN_ITEMS) {
  admit(chain, "member", kMember);
  bodies::FundsIn money = chain.funds_body("buyer", 5);
  money.set_oid(kMember);
  chain.must(spec("bank.finance", 18, money));
  refuses(spec("member", kOrg, exit_of(kMember), {"exchange"}), "body.exit.oid");
}

TEST_F(Codes, E_KEY_REUSED) {
  const std::string oid = chain.oid("provider");
  refuses(spec("provider", kKey, addition(chain, "buyer", oid, bodies::KEY_USAGE_CDO)),
          "body.add.public_key");
  refuses(spec("provider", kKey, rotation(chain, "provider.cdo", "buyer", oid, chain.now_s() + 100)),
          "body.rotate.public_key");
  refuses(spec("exchange", kOrg, ledger::testing::registration(chain, "buyer", kMember)),
          "body.register.first_key");
}

TEST_F(Codes, E_POP) {
  const std::string for_another = possession(chain, "new", chain.oid("buyer"));
  bodies::Key key = addition(chain, "new", chain.oid("provider"), bodies::KEY_USAGE_CDO);
  key.mutable_add()->set_possession(for_another);
  refuses(spec("provider", kKey, key), "body.add.possession");
  bodies::Org organisation = ledger::testing::registration(chain, "new", kMember);
  organisation.mutable_register_()->set_possession(for_another);
  refuses(spec("exchange", kOrg, organisation), "body.register.possession");
}

TEST_F(Codes, E_LAST_KEY) {
  refuses(spec("provider", kKey, revocation(chain, "provider")), "body.revoke.public_key");
}

TEST_F(Codes, E_CORE_DATA) {
  bodies::AssetRegister asset = asset_body("a");
  asset.mutable_description()->set_grade(6);
  refuses(spec("provider.cdo", kAssetRegister, asset, {"provider"}), "body.description.grade");
  bodies::ProductDescription product = description("b", {of_asset(chain.product("provider", "b"))});
  product.set_grade(6);
  refuses(spec("provider.cdo", kProduct, product_body(product), {"provider"}),
          "body.register.description.grade");
}

// Since rules 2.
TEST_F(Codes, E_RIGHT_SOURCE) {
  chain.upgrade_to(2);
  RecordSpec application =
      title_spec("provider.cdo", kAssetRegister, 2,
                 application_body(chain, "a", {"provider"}, bodies::TITLE_BASIS_ENTRUSTED));
  refuses(application, "body.basis");
}

TEST_F(Codes, E_ENCUMBERED) {
  chain.upgrade_to(3);
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  accredit(chain, "broker");
  chain.must(
      spec("broker", ledger::kRecordAttest, valuation_body(asset, chain.oid("provider")), {"provider"}));
  const auto body = pledge_open_body(asset, 600'000, chain.oid("bank"),
                                     static_cast<std::int64_t>(chain.time_ms() / 1000) + kDay_s);
  chain.must(spec("provider.cdo", ledger::kRecordPledge, body, {"bank", "registrar"}));
  refuses(spec("provider.cdo", ledger::kRecordPledge, body, {"bank", "registrar"}), "body.open.ppm");
}

TEST_F(Codes, E_CRED) {
  chain.upgrade_to(3);
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  refuses(spec("broker", ledger::kRecordAttest, valuation_body(asset, chain.oid("provider")), {"provider"}),
          "author");
}

TEST_F(Codes, E_NOT_SHARED) {
  chain.upgrade_to(3);
  for (const char* name : {"department", "tax"})
    require_ok(chain.submit(department_credential_spec(chain.oid(name))));
  const ShortId entry =
      published_entry(chain, "department", entry_content("A", bodies::SHARING_ATTRIBUTE_NOT_SHARED));
  refuses(share_spec("tax", share_request_body(entry, chain.now_s() + 1000)), "body.request.catalogue");
}

TEST_F(Codes, E_ASSESS_MISSING) {
  const ShortId listing = sale().listing;
  chain.upgrade_to(3);
  turn_on(chain, "compliance_required");
  bodies::Listing body;
  body.mutable_suspend()->set_listing(id_text(listing));
  require_ok(chain.submit(spec("provider", kListing, body, {"exchange"})));
  body.mutable_resume()->set_listing(id_text(listing));
  refuses(spec("provider", kListing, body, {"exchange"}), "body.resume.listing");
}

TEST_F(Codes, E_PUBLIC_ASSET) {
  const TestOperation operation(chain);
  refuses(chain.product_spec("department", operation.asset, "a"),
          "body.register.description.inputs[0].subject");
}

TEST_F(Codes, E_PRICE_GUIDE) {
  const TestOperation operation(chain);
  refuses(chain.listing_spec("merchant", operation.sale, 1), "body.list.price_minor");
}

TEST_F(Codes, E_REDEVELOP) {
  const TestOperation operation(chain);
  refuses(operated_product_spec(chain, "merchant", operation.sale.product, bodies::INPUT_BASIS_OWN, 1),
          "body.register.description.inputs[0].subject");
}

TEST_F(Codes, E_STANDING) {
  chain.upgrade_to(2);
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  bodies::Objection body;
  body.mutable_open()->set_subject(id_text(asset));
  body.mutable_open()->set_ground(bodies::OBJECTION_GROUND_SOURCE);
  body.mutable_open()->set_note("it is ours");
  refuses(spec("provider", 9, body), "author");
}

TEST_F(Codes, E_OBJECTION_OPEN) {
  chain.upgrade_to(2);
  const ShortId asset = certified(chain, "provider", asset_body("a"));
  bodies::Objection body;
  body.mutable_open()->set_subject(id_text(asset));
  body.mutable_open()->set_ground(bodies::OBJECTION_GROUND_SOURCE);
  body.mutable_open()->set_note("it is ours");
  chain.must(spec("buyer", 9, body));
  refuses(spec("provider.cdo", kRights, transfer_body(chain, asset, "provider", {{"vendor-b", 1}}, 1),
               {"vendor-b.cdo", "registrar"}),
          "body.transfer.subject");
}

TEST_F(Codes, E_FROZEN) {
  chain.upgrade_to(2);
  bodies::RegOrder body;
  body.mutable_freeze()->set_organisation(chain.oid("buyer"));
  body.mutable_freeze()->set_reason("an inquiry");
  *body.mutable_freeze()->mutable_document() = data_digest("order");
  chain.must(spec("regulator", 33, body));
  refuses(chain.payout_spec("buyer", 1), "body.order.amount_minor");
}

TEST_F(Codes, E_SOURCE) {
  bodies::AssetRegister asset = asset_body("a");
  bodies::AssetSource& source = *asset.mutable_description()->mutable_sources(0);
  source.set_how(bodies::SOURCE_KIND_DERIVED);
  refuses(spec("provider.cdo", kAssetRegister, asset), "body.description.sources[0].asset");
  source.set_asset(id_text(registered(chain, "provider", asset_body("not certified"))));
  refuses(spec("provider.cdo", kAssetRegister, asset), "body.description.sources[0].asset");
  source.set_asset(id_text(chain.product("vendor-b", "another's")));
  refuses(spec("provider.cdo", kAssetRegister, asset), "body.description.sources[0].asset");
}

// Publishes the notice of provider's application, and waits for its end.
RecordSpec issue_after_notice(TestChain& chain, const ledger::ShortId& asset) {
  require_ok(chain.submit(spec("registrar.cdo", kCertify, notice_body(asset), {"registrar"})));
  chain.set_time_ms(static_cast<std::uint64_t>(asset_state(chain, asset).notice_ends_s()) * 1000);
  const NamedShares all = {{"provider", 1'000'000}};
  return spec("registrar.cdo", kCertify, issue_body(chain, asset, all, all, all), {"registrar"});
}

TEST_F(Codes, E_DUP_CONTENT) {
  (void)certified(chain, "vendor-b", asset_body("a"));
  if (chain.ledger().rules().has(ledger::Feature::kTitles))
    refuses(issue_after_notice(chain, registered(chain, "provider", asset_body("a"))), "body.issue.subject");
  else
    refuses(chain.asset_spec("provider", "a"), "body.description.content");
}

TEST_F(Codes, E_NO_BASIS) {
  if (chain.ledger().rules().has(ledger::Feature::kSecurityGates))
    refuses(issue_after_notice(chain, registered(chain, "provider", personal_asset_body("a"))),
            "body.issue.subject");
  else
    refuses(spec("provider.cdo", kAssetRegister, personal_asset_body("a")),
            "body.description.personal_information");
  bodies::ProductDescription product = description("b", {of_asset(chain.product("provider", "b"))});
  product.set_personal_information(bodies::PERSONAL_INFORMATION_SENSITIVE);
  refuses(spec("provider.cdo", kProduct, product_body(product)),
          "body.register.description.personal_information");
}

// Certified personal data that provider has assessed for a buyer abroad.
bodies::AttestationScope assessed_for_export(TestChain& chain) {
  chain.upgrade_to(3);
  relocate(chain, "buyer", "81");
  const ledger::ShortId asset = registered(chain, "provider", personal_asset_body("a"));
  require_ok(chain.submit(spec("provider", ledger::kRecordAttest, lawful_basis_body(asset))));
  certify(chain, asset, "provider");
  auto scope = ledger::client_scope(asset, chain.oid("provider"), chain.oid("buyer"));
  require_ok(chain.submit(
      spec("provider", ledger::kRecordAttest, attest_body(bodies::ATTESTATION_KIND_RISK, scope))));
  return scope;
}

TEST_F(Codes, E_EXPORT) {
  const ShortId asset = ledger::short_id(assessed_for_export(chain).subject());
  const auto transfer = transfer_body(chain, asset, "provider", {{"buyer", 1}}, 1);
  refuses(spec("provider.cdo", kRights, transfer, {"buyer.cdo", "registrar"}), "body.transfer.to");
}

TEST_F(Codes, E_ROUTE) {
  const auto filing = export_body(assessed_for_export(chain), bodies::EXPORT_ROUTE_EXEMPT, 100'000);
  refuses(spec("provider", ledger::kRecordAttest, filing), "body.export.route");
}

TEST_F(Codes, E_ASSESSOR_ROTATION) {
  chain.upgrade_to(3);
  accredit(chain, "broker");
  const auto assessment = [&](std::uint32_t year) {
    return spec("broker", ledger::kRecordAttest,
                attest_body(bodies::ATTESTATION_KIND_YEARLY_RISK,
                            ledger::organisation_scope(chain.oid("provider"), year)),
                {"provider"});
  };
  for (const std::uint32_t year : {2020U, 2021U, 2022U}) require_ok(chain.submit(assessment(year)));
  refuses(assessment(2023), "author");
}

TEST_F(Codes, E_NOTICE) {
  refuses(chain.issue_spec(registered(chain, "provider", asset_body("a")), "provider"), "body.issue.subject");
}

TEST_F(Codes, E_RELATED) {
  refuses(chain.notice_spec(registered(chain, "registrar", asset_body("its own"))), "author");
}

TEST_F(Codes, E_CERT_NO) {
  const ShortId asset = registered(chain, "provider", asset_body("a"));
  refuses(spec("registrar-3", kCertify, notice_body(asset)), "author");
}

TEST_F(Codes, E_NO_RIGHT) {
  const ShortId asset = chain.product("provider", "a");
  refuses(chain.by_cdos(kRights, transfer_body(chain, asset, "buyer", {{"vendor-b", 5}}, 5),
                        {"buyer", "vendor-b"}),
          "body.transfer.from");
  RecordSpec listing = chain.listing_spec("provider", sale(), 1'000);
  listing.author = "vendor-b";
  refuses(listing, "body.list.exchange");
  refuses(chain.order_accept_spec("vendor-b", chain.ordered(sale(), "buyer")), "body.accept.order");
  const bodies::Contract deal = chain.contract_body("vendor-b", "buyer", asset, sale().agreement, {5});
  refuses(spec("vendor-b", kContract, deal, {"buyer"}), "body.report.seller");
  refuses(chain.by_cdos(kAgreement, chain.agreement_body(asset, all_to(chain.oid("vendor-b"))), {"vendor-b"}),
          "body.register.product");
}

TEST_F(Codes, E_PPM) {
  const ShortId asset = chain.product("provider", "a");
  const auto transfer = [&](std::uint32_t to_vendor, std::uint32_t moved) {
    const bodies::Rights body = transfer_body(chain, asset, "provider", {{"vendor-b", to_vendor}}, moved);
    return chain.by_cdos(kRights, body, {"provider", "vendor-b"});
  };
  refuses(transfer(5, 6), "body.transfer.to");
  refuses(transfer(1'000'001, 1'000'001), "body.transfer.ppm");
  bodies::ProductInput input = of_asset(asset);
  input.set_weight_ppm(1'000'001);
  refuses(spec("provider.cdo", kProduct, product_body(description("b", {input}))),
          "body.register.description.inputs");
  const ShortId applied = registered(chain, "provider", asset_body("c"));
  chain.must(chain.notice_spec(applied));
  const NamedShares all = {{"provider", 1'000'000}};
  const bodies::Certify issue = issue_body(chain, applied, all, all, {{"provider", 999'999}});
  refuses(spec("registrar", kCertify, issue), "body.issue.operation");
}

TEST_F(Codes, E_GRADE_APPROVAL) {
  bodies::AssetRegister important = asset_body("a");
  important.mutable_description()->set_grade(5);
  const ShortId asset = certified(chain, "provider", important);
  refuses(spec("provider.cdo", kRights, transfer_body(chain, asset, "provider", {{"vendor-b", 1}}, 1),
               {"provider", "vendor-b", "vendor-b.cdo"}),
          "signers");
}

}  // namespace
}  // namespace circula::node
