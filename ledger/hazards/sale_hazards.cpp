// Sales that ignore what has happened to the title, or to the asset whose bytes it is.
#include <algorithm>

#include "ledger/agreements/agreement_lookup.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/own_bytes.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/hazards/hazards.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {
namespace {

// The organisations that have given up all of right O after the entry `since`, each with the entry of its last move.
std::map<std::string, std::uint64_t> former_holders(Execution& now, const Histories& histories,
                                                    const ShortId& title, std::uint64_t since) {
  std::map<std::string, std::uint64_t> former;
  const SubjectKey right = right_key(title, 'O');
  if (histories.newest_entry(right) <= since) return former;
  const proto::RightState table = right_table(now, title, proto::RIGHT_KIND_OPERATION);
  for (const HistoryRow& move : histories.recent(right)) {
    if (move.log_index <= since) continue;
    if (const std::string from = previous_holder(move.effect); !from.empty() && held_ppm(table, from) == 0)
      former[from] = move.log_index;
  }
  return former;
}

// The product's holders can register a version alone, so the asset's holders have confirmed it only as its signers.
bool have_signed(Execution& now, const ShortId& asset, const ShortId& product,
                 std::set<std::string> signers) {
  const auto sellers = right_table(now, product, proto::RIGHT_KIND_OPERATION);
  for (const proto::Holder& holder : sellers.holders()) signers.insert(holder.oid());
  const auto owners = right_table(now, asset, proto::RIGHT_KIND_OPERATION);
  std::uint64_t ppm = 0;
  for (const std::string& signer : signers) ppm += held_ppm(owners, signer);
  return ppm >= kHolderQuorumPpm;
}

std::uint32_t newest_version(Execution& now, const ShortId& title) {
  return now.read<proto::ProductState>(product_key(title)).value_or(proto::ProductState()).versions();
}

void add_found(std::optional<Hazard> hazard, Hazards& found) {
  if (hazard) found.push_back(*std::move(hazard));
}

void add_former_holder(Execution& now, const Histories& histories, const std::string& agreement,
                       std::uint32_t pinned, Hazards& found) {
  const ShortId id = short_id(agreement);
  const std::uint32_t version =
      pinned != 0 ? pinned
                  : version_in_force(now.must_read<proto::AgreementState>(agreement_key(id)), now.time_s());
  add_found(former_holder_hazard(now, histories, id, version), found);
}

// A report states no terms, so it conflicts with a licence for any act.
proto::LicenceTerms any_use(const Execution& now) {
  proto::LicenceTerms terms;
  for (int act = proto::LICENCE_ACT_VIEW; act <= proto::LicenceAct_MAX; ++act)
    terms.add_acts(static_cast<proto::LicenceAct>(act));
  terms.set_from_s(now.time_s());
  terms.set_to_s(now.time_s() + 1);
  return terms;
}

void add_restricted_data(Execution& now, const ShortId& product, std::uint32_t version,
                         const std::vector<std::string>& sides, const proto::LicenceTerms& terms,
                         Hazards& found) {
  add_found(frozen_data_hazard(now, product, version), found);
  add_found(exclusive_data_hazard(now, product, version, sides, terms), found);
}

}  // namespace

std::optional<Hazard> former_holder_hazard(Execution& now, const Histories& histories,
                                           const ShortId& agreement, std::uint32_t version) {
  if (version == 0) return std::nullopt;
  const ShortId title = short_id(now.must_read<proto::AgreementState>(agreement_key(agreement)).product());
  const std::uint64_t registered = histories.newest_entry(agreement_key(agreement, version));
  // Confidential terms stay unread, so that buyers can be told: they may pay anybody, and have no known party.
  const auto stated = now.must_read<proto::AgreementVersionState>(agreement_key(agreement, version)).terms();
  const RevenueAgreement terms = stated.steps().empty() ? RevenueAgreement() : must(read_terms(stated));
  const auto may_pay = [&, payees = payees_of(terms)](const std::string& oid) {
    return stated.steps().empty() || payees.contains(oid);
  };
  const std::string name = object_text(ObjectKind::kAgreement, agreement);
  for (const auto& [oid, entry] : former_holders(now, histories, title, registered)) {
    if (may_pay(oid))
      return Hazard{
          "former_holder",
          UserMessage("the revenue agreement {} dates from before {} gave up right O of {}; the present "
                      "holders must confirm the payees with a new version of the agreement",
                      name, oid, must(read_registered(now, title)).text())};
  }
  const std::uint32_t newest = newest_version(now, title);
  const auto asset = own_bytes_of(now, title, newest);
  if (!asset) return std::nullopt;
  for (const auto& [oid, entry] :
       former_holders(now, histories, *asset, histories.newest_entry(product_key(title, 1)))) {
    if (may_pay(oid) && (registered < entry || !have_signed(now, *asset, title, parties_of(terms))))
      return Hazard{
          "former_holder",
          UserMessage("the product is the data of {}, whose right O {} has given up; the asset's holders "
                      "must take over the product, or become public parties of the revenue agreement {}, "
                      "in a new version",
                      object_text(ObjectKind::kAsset, *asset), oid, name)};
  }
  return std::nullopt;
}

std::optional<Hazard> exclusive_data_hazard(Execution& now, const ShortId& product, std::uint32_t version,
                                            const std::vector<std::string>& sides,
                                            const proto::LicenceTerms& terms) {
  const auto asset = own_bytes_of(now, product, version);
  if (!asset) return std::nullopt;
  const auto is_licensee = [&, id = *asset](const std::string& side) {
    return check_nothing_exclusive(now, id, side, terms, {}).has_value();
  };
  if (std::ranges::any_of(sides, is_licensee)) return std::nullopt;
  return Hazard{
      "exclusive_data",
      UserMessage("the product is the data of {}, to which another organisation has a sole or exclusive "
                  "licence; it cannot be sold for the same use until that licence ends",
                  object_text(ObjectKind::kAsset, *asset))};
}

std::optional<Hazard> frozen_data_hazard(Execution& now, const ShortId& product, std::uint32_t version) {
  const auto asset = own_bytes_of(now, product, version);
  if (!asset || standing_orders(now, Target::title(*asset)).empty()) return std::nullopt;
  return Hazard{
      "frozen_data",
      UserMessage("the product is the data of {}, which a regulator has frozen; it cannot be sold or "
                  "delivered until the freeze is lifted",
                  object_text(ObjectKind::kAsset, *asset))};
}

void find_sale_hazards(const RecordChanges& changes, const Histories& histories, Hazards& found) {
  Execution& now = changes.now;
  const auto contracts = changes.of<proto::ContractState>();
  for (const auto& [key, is_new, before, order] : changes.of<proto::OrderState>()) {
    if (!is_new || !contracts.empty()) continue;
    add_found(frozen_data_hazard(now, short_id(order.product()), order.product_version()), found);
    if (order.total_minor() != 0) add_former_holder(now, histories, order.agreement(), 0, found);
  }
  for (const auto& [key, is_new, before, contract] : contracts) {
    if (!is_new) continue;
    const ShortId product = short_id(contract.product());
    const auto licence = now.read<proto::LicenceState>(licence_key(first_id_in(key)));
    add_restricted_data(now, product, licence ? licence->product_version() : newest_version(now, product),
                        {contract.seller(), contract.buyer()}, licence ? licence->terms() : any_use(now),
                        found);
    if (contract.total_minor() == 0) continue;
    // Royalties to the sources can reach a former holder too.
    for (int at = 0; at < contract.agreements_size(); ++at) {
      const std::string& agreement = contract.agreements(at);
      const std::uint32_t reported = agreement == contract.agreement() ? contract.agreement_version() : 0;
      add_former_holder(now, histories, agreement,
                        at < contract.versions_size() ? contract.versions(at) : reported, found);
    }
  }
  for (const auto& [key, is_new, before, grant] : changes.of<proto::GrantState>()) {
    const ShortId title = short_id(grant.subject());
    if (is_new)
      add_restricted_data(now, title, newest_version(now, title), {grant.licensor(), grant.licensee()},
                          grant.terms(), found);
  }
}

}  // namespace circula::ledger
