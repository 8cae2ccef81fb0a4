// I45: an approval contains the draft that its id identifies, and reports that draft's real outcome.
#pragma once

#include "ledger/approvals/approval.h"
#include "ledger/audit/audit_effects.h"

namespace circula::ledger {

class ApprovalAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    each_effect(entry, {"approval/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (!is_consistent(entry, key, effect))
        findings.add("I45", entry.height, fmt::format("{} misreports its draft or the draft's outcome", key),
                     entry.index);
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory&) override {}
  [[nodiscard]] std::string memory_name() const override { return "approvals"; }

 private:
  static bool is_consistent(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
    const auto identifies = [&key](const Digest& record) { return key == approval_key(approval_id(record)); };
    if (effect.type == kEffectApprovalAsked)
      return identifies(
          crypto::leaf_hash(crypto::as_bytes(read_effect<proto::ApprovalState>(effect).draft())));
    if (effect.type != kEffectApprovalClosed) return true;
    const proto::ApprovalStatus status = read_effect<proto::ApprovalClosed>(effect).status();
    const auto* record = std::get_if<RecordEntry>(&entry.entry);
    if (record != nullptr && identifies(record->record_id))
      return status ==
             (record->outcome == 0 ? proto::APPROVAL_STATUS_EXECUTED : proto::APPROVAL_STATUS_FAILED);
    return status == proto::APPROVAL_STATUS_DECLINED || status == proto::APPROVAL_STATUS_EXPIRED;
  }
};

}  // namespace circula::ledger
