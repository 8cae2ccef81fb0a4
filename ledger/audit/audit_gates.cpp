#include "ledger/audit/audit_gates.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/holder_table.h"
#include "ledger/assets/rights.h"
#include "ledger/attestations/attestation.h"
#include "ledger/audit/audit_exports.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/pledges/pledge.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/contract_exchange.h"

namespace circula::ledger {
namespace {

// An order, contract, licence or share by which a recipient obtains data.
struct AuditedProvision {
  GateFacts::Version data;
  std::string provider, recipient;
  std::set<std::string> purposes = {};
  std::int64_t signed_at_s = 0;
  std::int64_t total_minor = 0;
  void remember(AuditMemory& memory) {
    memory(data, provider, recipient, purposes, signed_at_s, total_minor);
  }
};

// Collects the keys of the attestations that one entry lacked.
struct AuditedGates {
  const CheckedEntry& entry;
  const GateFacts& facts;
  std::set<SubjectKey> lacked = {};

  const proto::AttestationState* require(const SubjectKey& key) {
    const proto::AttestationState* found = facts.attestation(key, entry.time_s());
    if (found == nullptr) lacked.insert(key);
    return found;
  }
  void use(const GateFacts::Version& version, const std::set<std::string>& purposes = {}) {
    for (const auto& [product, number] : facts.data(version).lowered)
      require(fmt::format("attestation/{}/deidentification/{}", product, number));
    cover(version, purposes);
  }
  void cover(const GateFacts::Version& version, const std::set<std::string>& purposes) {
    for (const std::string& asset : facts.data(version).assets) {
      const SubjectKey key = fmt::format("filing/{}/basis", asset);
      const auto* filed = require(key);
      if (filed != nullptr && !std::ranges::includes(filed->basis().purposes(), purposes)) lacked.insert(key);
    }
  }
  void provide(const AuditedProvision& deal) {
    use(deal.data, deal.purposes);
    if (!is_assessed(deal)) return;
    require(fmt::format("filing/{}/risk/{}/{}", deal.data.first, deal.provider, deal.recipient));
    cross_border(deal);
  }
  void deliver(const AuditedProvision& deal) {
    use(deal.data, deal.purposes);
    if (is_assessed(deal, deal.signed_at_s)) cross_border(deal);
  }
  [[nodiscard]] bool is_assessed(const AuditedProvision& deal, std::int64_t agreed_s = INT64_MAX) const {
    return facts.data(deal.data).personal != 0 ||
           (facts.is_important(deal.data.first) && facts.terms().risk_required() &&
            agreed_s > facts.terms().risk_required_since_s());
  }
  void cross_border(const AuditedProvision& deal) {
    if (!facts.is_abroad(deal.recipient)) return;
    const SubjectKey key =
        fmt::format("filing/{}/export/{}/{}", deal.data.first, deal.provider, deal.recipient);
    const auto* filed = require(key);
    if (filed != nullptr && facts.is_important(deal.data.first) &&
        filed->export_().route() != proto::EXPORT_ROUTE_ASSESSMENT)
      lacked.insert(key);
  }
};

std::set<std::string> licensed_purposes(const proto::LicenceTerms& terms) {
  return {terms.purposes().begin(), terms.purposes().end()};
}

class GatesRule final : public AuditRule {
 public:
  void entry(const AuditedEntry& audited, AuditFindings& findings) override {
    const CheckedEntry entry(audited, kNewestRules);
    facts_.follow(entry);
    AuditedGates gates{entry, facts_};
    check_assessments(gates);
    check_titles(gates);
    check_holders(gates);
    check_offers(gates);
    check_contracts(gates);
    for (const SubjectKey& key : gates.lacked)
      findings.add("I41", audited.height,
                   fmt::format("the record required {}, which was not in force or did not cover it", key),
                   audited.index);
    exports_.check(entry, facts_, findings);
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override {
    if (!memory.writes() || facts_.in_use()) memory(facts_, exports_, grants_, holders_, listings_, deals_);
  }
  [[nodiscard]] std::string memory_name() const override { return "gates"; }

 private:
  static void check_assessments(AuditedGates& gates) {
    gates.entry.each<proto::AttestationState>(kEffectAttested, [&](const auto&, const auto& issued) {
      if (issued.has_credential() || std::ranges::count(issued.clients(), issued.issuer()) != 0) return;
      gates.require(fmt::format("attestation/{}/credential/{}", issued.issuer(),
                                issued.has_yearly_risk() ? "risk" : attestation_name(issued.kind())));
    });
    gates.entry.each<proto::PledgeState>(kEffectPledge, [&](const auto& key, const auto& pledge) {
      if (!gates.entry.creates(key)) return;
      gates.require(fmt::format("filing/{}/valuation/{}", id_in_field(pledge.subject()), pledge.holder()));
    });
  }

  void check_titles(AuditedGates& gates) {
    const CheckedEntry& entry = gates.entry;
    entry.each<proto::AssetRegistered>(kEffectAssetRegistered, [&](const auto& key, const auto& registered) {
      if (!entry.creates(key)) return;
      for (const proto::AssetSource& source : registered.description().sources())
        gates.use({id_in_field(source.asset()), 0});
    });
    entry.each<proto::ProductVersionMade>(
        effect_number::kProductVersionMade, [&](const auto& key, const auto& made) {
          for (const proto::ProductInput& input : made.description().inputs())
            gates.use({id_in_field(input.subject()), input.version()});
          const std::string product = id_in_key(key);
          for (const auto& grant : grants_.of(product)) {
            if (entry.time_s() < grant.second.terms().to_s())
              gates.cover({product, facts_.title(product).newest}, licensed_purposes(grant.second.terms()));
          }
        });
    entry.each<proto::CertificateIssued>(effect_number::kCertificateIssued,
                                         [&](const auto&, const auto& issued) {
                                           gates.use({id_in_field(issued.asset()), 0});
                                         });
    entry.each<proto::GrantState>(effect_number::kGrant, [&](const auto& key, const auto& grant) {
      grants_.follow(key, grant, entry.time_s());
      if (entry.creates(key))
        gates.provide({{id_in_field(grant.subject()), 0},
                       grant.licensor(),
                       grant.licensee(),
                       licensed_purposes(grant.terms())});
    });
  }

  void check_holders(AuditedGates& gates) {
    for (const AppliedEffect& effect : gates.entry.audited().effects) {
      if (!effect.subject.starts_with("right/")) continue;
      auto& shares = holders_[effect.subject];
      HolderTable table(shares);
      if (!table.apply(effect.bytes)) continue;  // reported as I18 or I19
      for (const auto& holder : table.ppm_by_oid()) {
        if (!shares.contains(holder.first)) check_new_holder(gates, id_in_key(effect.subject), holder.first);
      }
      shares = table.ppm_by_oid();
    }
  }

  // Seizures have no provider.
  void check_new_holder(AuditedGates& gates, const std::string& id, const std::string& holder) const {
    const CheckedEntry& entry = gates.entry;
    const GateFacts::Title& title = facts_.title(id);
    if (!entry.subjects({kEffectRightOpened}).empty() && holder != title.applicant &&
        !title.applicants.contains(holder))
      gates.provide({{id, 0}, title.applicant, holder});
    entry.each<proto::RightTransferred>(kEffectRightTransferred, [&](const auto&, const auto& moved) {
      gates.provide({{id, 0}, moved.from(), holder});
    });
    entry.each<proto::PledgeState>(kEffectPledge, [&](const auto&, const auto& pledge) {
      AuditedGates as_lender{entry, facts_};
      as_lender.provide({{id, 0}, pledge.lender(), holder});
      if (!as_lender.lacked.empty()) gates.provide({{id, 0}, pledge.holder(), holder});
    });
  }

  void check_offers(AuditedGates& gates) {
    const CheckedEntry& entry = gates.entry;
    const auto list = [&](const SubjectKey& key) {
      const auto& [product, version] = listings_.value_or_empty(id_in_key(key));
      if (facts_.terms().compliance_required() && !product.empty())
        gates.require(fmt::format("attestation/{}/compliance/{}", product, version));
    };
    entry.each<proto::ListingOpened>(effect_number::kListed, [&](const auto& key, const auto& opened) {
      listings_[id_in_key(key)] = {id_in_field(opened.offer().product()), opened.offer().product_version()};
      list(key);
    });
    entry.each<proto::ListingStatusChanged>(effect_number::kListingStatus,
                                            [&](const auto& key, const auto& changed) {
                                              if (changed.status() == proto::LISTING_STATUS_LISTED) list(key);
                                            });
    entry.each<proto::OrderPlaced>(effect_number::kOrderPlaced, [&](const auto& key, const auto& placed) {
      AuditedProvision order{
          listings_.value_or_empty(id_in_field(placed.place().listing())), {}, placed.buyer()};
      if (!placed.place().purpose().empty()) order.purposes = {placed.place().purpose()};
      deals_[key] = std::move(order);
    });
    entry.each<proto::OrderAccepted>(effect_number::kOrderAccepted,
                                     [&](const auto& key, const auto& accepted) {
                                       deals_[key].provider = accepted.seller();
                                       gates.provide(deals_[key]);
                                       deals_.erase(key);
                                     });
  }

  void check_contracts(AuditedGates& gates) {
    const CheckedEntry& entry = gates.entry;
    entry.each<proto::ContractReported>(kEffectContractReported, [&](const auto&, const auto& reported) {
      const std::string id = id_in_field(reported.report().product());
      gates.provide({{id, facts_.title(id).newest}, reported.report().seller(), reported.report().buyer()});
    });
    entry.each<proto::LicenceGranted>(
        effect_number::kLicenceGranted, [&](const auto& key, const auto& granted) {
          const proto::LicenceState& licence = granted.licence();
          deals_["contract/" + id_in_key(key)] = {{id_in_field(licence.product()), licence.product_version()},
                                                  licence.licensor(),
                                                  licence.licensee(),
                                                  licensed_purposes(licence.terms()),
                                                  entry.time_s()};
        });
    entry.each<proto::ContractSigned>(kEffectContractSigned, [&](const auto& key, const auto& made) {
      if (id_in_field(made.sign().order()) == id_in_key(key)) deals_.erase(order_key(id_in_key(key)));
      deals_[key].total_minor = made.sign().total_minor();
      gates.provide(deals_[key]);
    });
    entry.each<proto::ContractAmended>(kEffectContractAmended, [&](const auto& key, const auto& amended) {
      AuditedProvision& deal = deals_[key];
      if (amended.amend().total_minor() > deal.total_minor) gates.provide(deal);
      deal.total_minor = amended.amend().total_minor();
    });
    for (const SubjectKey& key :
         entry.subjects({effect_number::kDeliveryStarted, effect_number::kDeliveryCompleted}))
      gates.deliver(deals_.value_or_empty(key));
  }

  GateFacts facts_;
  ExportsCheck exports_;
  RunningGrants grants_;
  AuditTable<SubjectKey, std::map<std::string, std::uint64_t>> holders_;
  AuditTable<std::string, GateFacts::Version> listings_;
  AuditTable<SubjectKey, AuditedProvision> deals_;  // orders until their acceptance, and contracts
};

}  // namespace

std::unique_ptr<AuditRule> make_gates_rule() { return std::make_unique<GatesRule>(); }

}  // namespace circula::ledger
