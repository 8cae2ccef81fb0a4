// Policies and mandates are rebuilt from record bodies, and contract totals from effects. Keys and deals can predate
// this rule's memory, so their fixed fields come from the re-executed ledger.
#include "ledger/audit/audit_controls.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/assets/asset.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/title_request.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_stored_subject.h"
#include "ledger/audit/audit_table.h"
#include "ledger/controls/mandate.h"
#include "ledger/controls/policy.h"
#include "ledger/disputes/dispute.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/position.pb.h"
#include "ledger/trade/buy.h"
#include "ledger/trade/contract_exchange.h"

namespace circula::ledger {
namespace {

class ControlsAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    in_use_ = entry.state != nullptr && entry.state->rules.has(Feature::kMandates);
    const auto* result = std::get_if<RecordEntry>(&entry.entry);
    if (result == nullptr || result->outcome != 0 || entry.record == nullptr || entry.state == nullptr)
      return;
    const proto::Record& record = entry.record->fields;
    if (!policies_.empty() || !record.on_behalf().empty()) check(entry, findings);
    if (record.type() == kRecordPolicy) follow_policy(entry);
    if (record.type() == kRecordDelegate) follow_mandate(entry);
    each_effect(entry, {"contract/"}, [this](const SubjectKey& key, const Effect& effect) {
      if (const auto total = total_set_by(effect)) totals_[key] = *total;
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override {
    if (!memory.writes() || in_use_) memory(in_use_, policies_, mandates_, totals_);
  }
  [[nodiscard]] std::string memory_name() const override { return "controls"; }

 private:
  using KeyCounts = std::map<int, std::uint32_t>;  // by usage
  struct Deal {
    std::string title = {}, currency = {};
    std::int64_t total_minor = 0, added_minor = 0;
  };

  template <class Fields>
  static Fields parsed(const std::string& bytes) {
    Fields fields;
    (void)fields.ParseFromString(bytes);
    return fields;
  }
  // Empty if the subject is missing, or has changed after the log index `until`.
  template <class Fields>
  static Fields stored(const AuditedEntry& entry, const SubjectKey& key, std::uint64_t until = UINT64_MAX) {
    const auto subject = entry.state->subject(key);
    return subject && *subject && (*subject)->newest_entry <= until ? parsed<Fields>((*subject)->fields)
                                                                    : Fields();
  }
  static proto::KeyState key_state(const AuditedEntry& entry, const std::string& key) {
    return stored<proto::KeyState>(entry, key_key(id_in_field(key)));
  }
  static std::uint32_t title_grade(const AuditedEntry& entry, const std::string& title) {
    return std::max(stored<proto::AssetState>(entry, asset_key(title), entry.index).description().grade(),
                    stored<proto::ProductState>(entry, product_key(title), entry.index).grade());
  }

  static std::optional<std::int64_t> total_set_by(const Effect& effect) {
    if (effect.type == kEffectContractSigned)
      return read_effect<proto::ContractSigned>(effect).sign().total_minor();
    if (effect.type == kEffectContractAmended)
      return read_effect<proto::ContractAmended>(effect).amend().total_minor();
    if (effect.type == kEffectContractReported)
      return read_effect<proto::ContractReported>(effect).report().total_minor();
    return {};
  }
  [[nodiscard]] Deal contract_deal(const AuditedEntry& entry, const SubjectKey& key,
                                   const Effect& effect) const {
    // An audit that resumed from a point under earlier rules lacks older contracts, and assumes no increase.
    const bool is_unknown = effect.seq > 0 && !totals_.contains(key);
    const std::int64_t before = is_unknown ? total_set_by(effect).value_or(0) : totals_.value_or_empty(key);
    const std::int64_t total = std::max(before, total_set_by(effect).value_or(0));
    const auto contract = stored<proto::ContractState>(entry, key);
    return {id_in_field(contract.product()), contract.currency(), total,
            effect.type == kEffectContractSigned ? 0 : total - before};
  }
  [[nodiscard]] Deal deal_of(const AuditedEntry& entry) const {
    Deal deal;
    each_effect(entry, {"asset/", "product/", "right/", "title/"},
                [&](const SubjectKey& key, const Effect&) { deal.title = id_in_key(key); });
    each_effect(entry, {"position/"}, [&](const SubjectKey& key, const Effect& effect) {
      deal = {{},
              key.substr(key.rfind('/') + 1),
              std::abs(read_effect<proto::PositionChanged>(effect).change_minor())};
    });
    each_effect(entry, {"payout/"}, [&](const SubjectKey& key, const Effect&) {
      const auto payout = stored<proto::PayoutState>(entry, key);
      deal = {{}, payout.currency(), payout.amount_minor()};
    });
    each_effect(entry, {"order/"}, [&](const SubjectKey& key, const Effect& effect) {
      const auto order = stored<proto::OrderState>(entry, key);
      const bool commits =
          effect.type == effect_number::kOrderPlaced || effect.type == effect_number::kOrderAccepted;
      deal = {id_in_field(order.product()), order.currency(), order.total_minor(),
              commits ? order.total_minor() : 0};
    });
    each_effect(entry, {"contract/"}, [&](const SubjectKey& key, const Effect& effect) {
      deal = contract_deal(entry, key, effect);
    });
    return deal;
  }

  // A revoked mandate, a rejected or cancelled order, a rejected delivery, a pleading or a request for renewal.
  static bool averts_commitment(const AuditedEntry& entry) {
    constexpr std::uint16_t kEffects[] = {kEffectMandateRevoked, 1603, 1604, 2202};
    bool found = false;
    each_effect(entry, {"mandate/", "order/", "contract/"}, [&](const SubjectKey&, const Effect& effect) {
      found = found || std::ranges::count(kEffects, effect.type) != 0;
    });
    each_effect(entry, {"dispute/"}, [&](const SubjectKey&, const Effect& effect) {  // opened, or replied in
      found = found || read_effect<proto::DisputeState>(effect).status() == proto::DISPUTE_STATUS_OPEN;
    });
    const proto::Record& record = entry.record->fields;
    proto::TitleUpdate update;
    return found || (record.type() == kRecordAssetUpdate && update.ParseFromString(record.body()) &&
                     update.has_renew());
  }

  // The contract of a usage count; empty for other records.
  static proto::ContractState counted_contract(const AuditedEntry& entry) {
    proto::ContractState contract;
    if (entry.record->fields.type() == kRecordContract) return contract;  // a termination also ends a count
    each_effect(entry, {"usage/"}, [&](const SubjectKey& key, const Effect&) {
      contract = stored<proto::ContractState>(entry, contract_key(id_in_key(key)));
    });
    return contract;
  }

  void check(const AuditedEntry& entry, AuditFindings& findings) {
    const proto::Record& record = entry.record->fields;
    const proto::KeyState author = key_state(entry, record.author());
    std::map<std::string, KeyCounts> signers{{record.on_behalf(), {}}};
    ++signers[author.oid()][author.usage()];
    for (const std::string& key : record.signers()) {
      const proto::KeyState signer = key_state(entry, key);
      ++signers[signer.oid()][signer.usage()];
    }
    const bool is_buyers_count =
        counted_contract(entry).buyer() == (record.on_behalf().empty() ? author.oid() : record.on_behalf());
    for (auto& [oid, keys] : signers) {
      if (!is_buyers_count && !meets_policy(entry, oid, keys))
        findings.add("I42", entry.height,
                     fmt::format("the signatures do not meet the approval policy of {}", oid), entry.index);
    }
    if (!record.on_behalf().empty() && record.on_behalf() != author.oid() && !charge(entry, author.oid()))
      findings.add("I42", entry.height,
                   fmt::format("{} acted for {} outside a mandate", author.oid(), record.on_behalf()),
                   entry.index);
  }

  // Whether a policy with this start can still be pending, because of an outage.
  static bool may_be_postponed(const AuditedEntry& entry, std::int64_t from_s) {
    const auto outage = StoredSubject<proto::Outage>(entry, config_key("outage")).fields;
    return from_s > outage.from_s() && seconds_of(entry) < outage.grace_until_s();
  }

  [[nodiscard]] bool meets_policy(const AuditedEntry& entry, const std::string& oid, KeyCounts& keys) const {
    const auto versions = policies_.find(oid);
    if (versions == policies_.end()) return true;
    const auto next = versions->second.upper_bound(seconds_of(entry));
    if (next == versions->second.begin() || averts_commitment(entry)) return true;
    if (may_be_postponed(entry, std::prev(next)->first)) return true;
    const proto::PolicyTerms& policy = std::prev(next)->second;
    return std::ranges::all_of(policy.approval_rules(), [&](const proto::PolicyRule& rule) {
      if (!acts_as(entry.record->fields, rule.record_type())) return true;
      if (keys[proto::KEY_USAGE_OFFICER] >= rule.officer_keys() &&
          keys[proto::KEY_USAGE_CDO] >= rule.cdo_keys() &&
          keys[proto::KEY_USAGE_FINANCE] >= rule.finance_keys())
        return true;
      const Deal deal = deal_of(entry);
      const bool is_comparable = deal.total_minor == 0 || deal.currency == policy.currency();
      return (is_comparable && deal.total_minor < rule.min_amount_minor()) ||
             title_grade(entry, deal.title) < rule.min_grade();
    });
  }

  // Counts the total limit down. Returns false if the mandate does not cover the record.
  bool charge(const AuditedEntry& entry, const std::string& agent) {
    const proto::Record& record = entry.record->fields;
    const auto found = mandates_.find(record.delegation());
    if (found == mandates_.end()) return false;
    proto::MandateTerms& terms = found->second;
    Deal deal = deal_of(entry);
    if (deal.title.empty()) deal.title = id_in_field(counted_contract(entry).product());
    if (deal.added_minor > terms.total_limit_minor()) return false;
    terms.set_total_limit_minor(terms.total_limit_minor() - deal.added_minor);
    return terms.agent() == agent && terms.principal() == record.on_behalf() &&
           seconds_of(entry) < terms.to_s() &&
           std::ranges::count(terms.record_types(), record.type(), mandated_record) != 0 &&
           (terms.products().empty() || std::ranges::count(terms.products(), deal.title, id_in_field) != 0) &&
           (deal.total_minor == 0 || deal.currency == terms.currency()) &&
           deal.total_minor <= terms.deal_limit_minor() && title_grade(entry, deal.title) < kGradeImportant;
  }

  void follow_policy(const AuditedEntry& entry) {
    const auto body = parsed<proto::ApprovalPolicy>(entry.record->fields.body());
    each_effect(entry, {"policy/"}, [&](const SubjectKey& key, const Effect& effect) {
      auto& versions = policies_[id_in_key(key)];
      versions.erase(versions.upper_bound(seconds_of(entry)), versions.end());
      if (!versions.empty() && may_be_postponed(entry, versions.rbegin()->first))
        versions.rbegin()->second = read_effect<proto::PolicyState>(effect).current();
      if (versions.size() > 1) versions.erase(versions.begin());
      const std::int64_t from_s = read_effect<proto::PolicyState>(effect).pending_from_s();
      if (body.has_set()) versions[std::max(from_s, seconds_of(entry))] = body.set();
    });
  }

  void follow_mandate(const AuditedEntry& entry) {
    const auto body = parsed<proto::Delegate>(entry.record->fields.body());
    if (body.has_grant())
      mandates_[std::string(entry.record->id.text().substr(0, ShortId::kSize))] = body.grant();
    if (body.has_revoke()) mandates_.erase(body.revoke().mandate());
  }

  std::map<std::string, std::map<std::int64_t, proto::PolicyTerms>> policies_;  // by organisation and start
  std::map<std::string, proto::MandateTerms> mandates_;                         // by id
  AuditTable<SubjectKey, std::int64_t> totals_;  // by contract, before the current entry
  bool in_use_ = false;  // under earlier rules nothing is saved, so that 0.2.0 can continue the audit
};

}  // namespace

std::unique_ptr<AuditRule> make_controls_rule() { return std::make_unique<ControlsAudit>(); }

}  // namespace circula::ledger
