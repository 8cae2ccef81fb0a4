// A fixture for licences to provider's asset and product, and for the products made under them.
#pragma once

#include "tests/ledger/lending_records.h"
#include "tests/ledger/title_safeguards.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {

class LicenceSafeguards : public TitleSafeguards {
 protected:
  struct Offer {
    std::uint32_t royalty_ppm = 0;
    proto::Exclusivity exclusivity = proto::EXCLUSIVITY_NONE;
    std::string region = {};
    bool sublicensable = false;
    bool is_sublicence = false;  // then `of` is the parent licence
    std::int64_t days = 100;
  };
  RecordSpec licence(const std::string& by, const std::string& to, const ShortId& of, const Offer& offer) {
    proto::Licence body = licence_body(chain, of, to);
    if (offer.is_sublicence) body.mutable_grant()->set_grant(id_text(of));
    body.mutable_grant()->set_royalty_ppm(offer.royalty_ppm);
    proto::LicenceTerms& terms = *body.mutable_grant()->mutable_terms();
    terms.set_exclusivity(offer.exclusivity);
    terms.set_to_s(terms.from_s() + offer.days * kDay_s);
    if (!offer.region.empty()) terms.add_territory(offer.region);
    if (offer.sublicensable) {
      terms.add_acts(proto::LICENCE_ACT_SUBLICENSE);
      terms.set_onward_depth(1);
    }
    return spec(by, kLicence, body, {to + ".cdo"});
  }
  void revoke(const std::string& by, const ShortId& grant) {
    chain.must(spec(by, kLicence, taken_back_body(grant)));
  }

  // Version 0 is an asset.
  static proto::ProductInput licensed(const ShortId& title, std::uint32_t version = 0) {
    return of_product(title, version, proto::INPUT_BASIS_LICENCE);
  }
  static RecordSpec derivation(const std::string& maker, const proto::ProductInput& input) {
    return spec(maker + ".cdo", kProduct, product_body(description("derived", {input})));
  }
  ShortId derive(const std::string& maker, const proto::ProductInput& input) {
    const ShortId product = chain.made_by(derivation(maker, input));
    chain.certify(product, maker);
    return product;
  }
  void add_version(const std::string& maker, const ShortId& product, const proto::ProductInput& input) {
    const auto head = *chain.read<proto::ProductState>(product_key(product));
    proto::ProductDescription next = description("next", {input});
    next.set_kind(head.kind());
    chain.must(spec(maker + ".cdo", kProduct, version_body(product, head.versions() + 1, next)));
  }
  OnSale list(const std::string& maker, const ShortId& product, const RevenueAgreement& terms) {
    OnSale offer{product, chain.agree(maker, product, terms)};
    offer.listing = chain.made_by(chain.listing_spec(maker, offer, 1'000));
    return offer;
  }

  // Agreement version 0 follows the versions.
  RecordSpec report(const std::string& seller, const OnSale& offer, std::uint32_t agreement_version = 1) {
    proto::Contract body = chain.contract_body(seller, "buyer", offer.product, offer.agreement, {1'000});
    body.mutable_report()->set_agreement_version(agreement_version);
    body.mutable_report()->set_follows_versions(agreement_version == 0);
    return spec(seller, kContract, body, {"buyer"});
  }
  // A signed contract whose licence permits derivation.
  ShortId buy(const std::string& seller, const OnSale& offer, std::int64_t price_minor = 1'000) {
    proto::Contract body = chain.sign_body(chain.ordered(offer, "buyer"), {price_minor});
    body.mutable_sign()->mutable_licence()->add_acts(proto::LICENCE_ACT_DERIVE);
    return chain.made_by(chain.sign_spec(body, seller, "buyer"));
  }
  // Returns the event.
  ShortId pay(const std::string& seller, const ShortId& contract) {
    chain.fund("buyer", 1'000);
    return chain.settle_whole(seller, "buyer", contract, 1, 1'000);
  }
  RecordSpec enlargement(const std::string& seller, const ShortId& contract) {
    proto::Contract body;
    body.mutable_amend()->set_contract(id_text(contract));
    *body.mutable_amend()->mutable_milestones() =
        chain.sign_body(contract, {1'000, 1'000}).sign().milestones();
    body.mutable_amend()->set_total_minor(2'000);
    return chain.sign_spec(body, seller, "buyer");
  }
};

}  // namespace circula::ledger::testing
