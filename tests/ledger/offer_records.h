// Valid standing offers of "provider" and purchases by "buyer", for tests to alter.
#pragma once

#include "ledger/tasks.h"
#include "ledger/trade/offer.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

// The terms of TradeChain::sign_body(), for 1 to 3 units.
[[nodiscard]] inline proto::OfferTerms offer_terms(const TestChain& chain) {
  proto::OfferTerms terms;
  terms.set_seller(chain.oid("provider"));
  terms.add_acts(proto::LICENCE_ACT_QUERY);
  terms.add_acts(proto::LICENCE_ACT_DOWNLOAD);
  terms.add_modes(proto::DELIVERY_MODE_FILE);
  terms.set_licence_days(365);
  terms.set_forum(chain.oid("arbitrator"));
  terms.set_delivery_days(10);
  terms.set_acceptance_days(7);
  terms.set_cure_days(10);
  *terms.mutable_text() = data_digest("contract");
  terms.set_quantity_min(1);
  terms.set_quantity_max(3);
  return terms;
}

[[nodiscard]] inline RecordSpec offer_spec(const ShortId& listing, const proto::OfferTerms& terms,
                                           std::vector<std::string> signers = {"exchange"}) {
  proto::StandingOffer body;
  body.mutable_offer()->set_listing(id_text(listing));
  *body.mutable_offer()->mutable_terms() = terms;
  RecordSpec record = spec("provider.cdo", kListing, body, std::move(signers));
  record.version = 3;
  return record;
}

[[nodiscard]] inline RecordSpec offer_withdrawal(const std::string& key, const ShortId& listing) {
  proto::StandingOffer body;
  body.mutable_withdraw()->set_listing(id_text(listing));
  RecordSpec record = spec(key, kListing, body);
  record.version = 3;
  return record;
}

// At the current versions.
[[nodiscard]] inline proto::ContractBuy buy_body(TestChain& chain, const ShortId& listing,
                                                 std::uint32_t quantity = 1) {
  const auto listed = chain.read<proto::ListingState>(listing_key(listing)).value();
  proto::ContractBuy buy;
  buy.set_listing(id_text(listing));
  buy.set_price_version(listed.price_version());
  buy.set_offer_version(
      chain.read<proto::OfferState>(offer_key(listing)).value_or(proto::OfferState()).version());
  buy.set_quantity(quantity);
  buy.set_purpose("research");
  buy.set_total_minor(listed.price_minor() * quantity);
  return buy;
}

[[nodiscard]] inline RecordSpec buy_spec(const proto::ContractBuy& buy, const std::string& buyer = "buyer") {
  proto::OfferedContract body;
  *body.mutable_buy() = buy;
  RecordSpec record = spec(buyer + ".cdo", kContract, body, {buyer + ".finance"});
  record.version = 2;
  return record;
}

[[nodiscard]] inline std::vector<Task> tasks_on(TestChain& chain, const SubjectKey& key) {
  const auto read = [&](const SubjectKey& wanted) { return chain.ledger().subject(wanted); };
  return find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), {}).value().at(0).tasks;
}

// "settle provider exchange; …"
[[nodiscard]] inline std::string tasks_text(TestChain& chain, const SubjectKey& key) {
  std::string text;
  for (const Task& task : tasks_on(chain, key)) {
    text += (text.empty() ? "" : "; ") + std::string(task.action);
    for (const std::string& oid : task.actors) text += " " + chain.name_of(oid);
  }
  return text;
}

}  // namespace circula::ledger::testing
