#include "ledger/audit/audit_disputes.h"

#include <fmt/core.h>

#include "ledger/agreements/event_refund.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/disputes/dispute.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/hold.h"

namespace circula::ledger {
namespace {

class DisputeAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    Faults faults;
    std::string decided;
    each_effect(entry, {"dispute/"}, [&](const SubjectKey& key, const Effect& effect) {
      const auto dispute = read_effect<proto::DisputeState>(effect);
      follow(key, effect.seq, dispute, faults);
      if (dispute.status() != proto::DISPUTE_STATUS_AGREED && dispute.status() != proto::DISPUTE_STATUS_RULED)
        return;
      decided = milestone_of(dispute);
      if (!is_executed(entry, dispute))
        faults.push_back(fmt::format("the outcome of {} was not executed at its price", key));
    });
    each_effect(entry, {"bill/"}, [&](const SubjectKey& key, const Effect& effect) {
      const proto::BillBasis basis = read_effect<proto::BillState>(effect).priced_by();
      if ((basis == proto::BILL_BASIS_AGREED_PRICE || basis == proto::BILL_BASIS_RULING) &&
          key != "bill/" + decided)
        faults.push_back(fmt::format("{} was set without the outcome of a dispute", key));
    });
    if (!open_.empty()) check_stays(entry, faults);
    for (std::string& text : faults) findings.add("I44", entry.height, std::move(text), entry.index);
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(open_); }
  [[nodiscard]] std::string memory_name() const override { return "disputes"; }

 private:
  using Faults = std::vector<std::string>;
  struct Stay {
    SubjectKey dispute;
    std::int64_t until_s = 0;
    void remember(AuditMemory& memory) { memory(dispute, until_s); }
  };

  // "<contract>/<n>", as in the keys of holds and bills.
  static std::string milestone_of(const auto& state) {
    return fmt::format("{}/{}", id_in_field(state.contract()), state.milestone());
  }
  // Empty if the subject is missing, or has changed after the log index `until`.
  template <class Fields>
  static Fields stored(const AuditedEntry& entry, const SubjectKey& key, std::uint64_t until = UINT64_MAX) {
    Fields fields;
    const auto subject = entry.state->subject(key);
    if (subject && *subject && (*subject)->newest_entry <= until)
      (void)fields.ParseFromString((*subject)->fields);
    return fields;
  }

  void follow(const SubjectKey& key, std::uint64_t seq, const proto::DisputeState& dispute, Faults& faults) {
    const std::string milestone = milestone_of(dispute);
    const auto open = open_.find(milestone);
    const bool can_be_new = seq == 0 && dispute.status() != proto::DISPUTE_STATUS_RULED;
    if (open == open_.end() ? !can_be_new : open->second.dispute != key) {
      faults.push_back(fmt::format("{} changed although it is not its milestone's open dispute", key));
    } else if (dispute.status() == proto::DISPUTE_STATUS_OPEN) {
      open_.try_emplace(milestone, Stay{key, dispute.stay_until_s()});
    } else {
      open_.erase(milestone);
    }
  }

  static bool is_executed(const AuditedEntry& entry, const proto::DisputeState& dispute) {
    const std::string milestone = milestone_of(dispute);
    int executions = 0;
    bool matches = false;
    each_effect(entry, {"bill/", "event/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.type == kEffectBilled) {
        ++executions;
        matches = key == "bill/" + milestone && dispute.refunded_minor() == 0 &&
                  read_effect<proto::BillState>(effect).amount_minor() == dispute.price_minor();
      } else if (effect.type == kEffectEventRefunded) {
        ++executions;
        const auto event = stored<proto::EventState>(entry, key);
        const auto refunded = read_effect<proto::EventRefunded>(effect);
        matches = milestone_of(event) == milestone && refunded.amount_minor() == dispute.refunded_minor() &&
                  event.gross_minor() - refunded.refunded_minor() == dispute.price_minor();
      }
    });
    return executions == 0 ? needs_no_execution(entry, dispute) : executions == 1 && matches;
  }

  static bool needs_no_execution(const AuditedEntry& entry, const proto::DisputeState& dispute) {
    const auto hold = stored<proto::HoldState>(entry, "hold/" + milestone_of(dispute), entry.index);
    const bool is_held =
        hold.status() == proto::HOLD_STATUS_LIVE && (hold.pinned() || seconds_of(entry) < hold.expires_s());
    if (is_held || dispute.refunded_minor() != 0) return false;
    const auto contract = stored<proto::ContractState>(entry, contract_key(id_in_field(dispute.contract())));
    return std::ranges::all_of(contract.milestones(), [&](const proto::MilestoneState& one) {
      const auto event = stored<proto::EventState>(entry, event_key(id_in_field(one.event())), entry.index);
      return event.milestone() != dispute.milestone() ||
             event.gross_minor() - event.refunded_minor() == dispute.price_minor();
    });
  }

  void check_stays(const AuditedEntry& entry, Faults& faults) const {
    each_effect(entry, {"hold/", "event/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.type != kEffectHoldEnded && effect.type != kEffectEventRefunded) return;
      const auto open =
          open_.find(effect.type == kEffectHoldEnded ? key.substr(key.find('/') + 1)
                                                     : milestone_of(stored<proto::EventState>(entry, key)));
      if (open != open_.end() && seconds_of(entry) < open->second.until_s)
        faults.push_back(
            fmt::format("the money of {} moved during the stay of {}", key, open->second.dispute));
    });
  }

  std::map<std::string, Stay> open_;  // by milestone
};

}  // namespace

std::unique_ptr<AuditRule> make_disputes_rule() { return std::make_unique<DisputeAudit>(); }

}  // namespace circula::ledger
