#include "ledger/audit/rule_stage.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/audit/audit_about.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {

Result<void> RuleStage::check(const std::vector<BlockToCheck>& batch) {
  changed_.clear();
  for (const BlockToCheck& block : batch) {
    findings_.append(block.earlier);
    CIRCULA_TRY(check_block(block));
  }
  return {};
}

void RuleStage::finish(AuditReport& report) {
  findings_.append(report.findings);
  report.findings = std::exchange(findings_, {});
  report.entries = entries_;
  report.records = records_;
  report.effects = effects_;
}

Result<void> RuleStage::check_block(const BlockToCheck& block) {
  CIRCULA_TRY(const auto indexed, ledger_.index().block(block.height));
  if (!indexed) return error(Code::E_STORAGE_CORRUPT, "re-execution produced no row for the block");
  std::vector<proto::IndexedEntry> rows;
  rows.reserve(indexed->size_after() - indexed->first());
  for (std::uint64_t index = indexed->first(); index < indexed->size_after(); ++index) {
    CIRCULA_TRY(auto row, apply_entry(index));
    rows.push_back(std::move(row));
  }
  for (std::size_t offset = 0; offset < rows.size(); ++offset) {
    CIRCULA_TRY(check_entry(block, indexed->time_ms(), indexed->first() + offset, rows[offset]));
  }
  return {};
}

Result<proto::IndexedEntry> RuleStage::apply_entry(std::uint64_t index) {
  CIRCULA_TRY(auto row, ledger_.index().entry(index));
  if (!row) return error(Code::E_STORAGE_CORRUPT, "re-execution produced no entry");
  CIRCULA_TRY(auto values, ledger_.index().new_values(index, *row));
  assert(std::ssize(values) == row->effects_size());
  auto value = values.begin();
  for (const proto::IndexedEffect& effect : row->effects()) {
    Subject& changed = changed_[effect.subject()];
    changed.fields = std::move(*value++);
    changed.newest_entry = index;
  }
  return std::move(*row);
}

Result<void> RuleStage::check_entry(const BlockToCheck& block, std::uint64_t time_ms, std::uint64_t index,
                                    const proto::IndexedEntry& row) {
  CIRCULA_TRY(const Entry decoded, decode_entry(crypto::as_bytes(row.entry())));
  std::vector<AppliedEffect> effects;
  for (const proto::IndexedEffect& effect : row.effects()) {
    const ByteView bytes = crypto::as_bytes(effect.effect());
    effects.push_back({effect.subject(), Bytes(bytes.begin(), bytes.end())});
  }
  const SignedRecord* record = nullptr;
  ByteView salt_seed = crypto::as_bytes(row.salt_seed());
  if (const auto* entry = std::get_if<RecordEntry>(&decoded)) {
    record = &block.bodies.at(row.body())->records().at(entry->position);
    salt_seed = record->bytes;
    ++records_;
  } else if (std::holds_alternative<GenesisEntry>(decoded)) {
    salt_seed = ledger_.genesis().bytes();
  }
  ++entries_;
  effects_ += effects.size();
  const AuditedState state(*block.rules, [this](const SubjectKey& key) { return subject(key); });
  const AuditedEntry audited{index, block.height, time_ms, decoded, record, salt_seed, effects, &state};
  const std::size_t found = findings_.kept().size();
  for (const auto& rule : rules_) rule->entry(audited, findings_);
  guarantees_.entry(audited, block.rules->number(), findings_);
  if (findings_.kept().size() > found) findings_.explain(found, time_ms, about_entry(audited, state));
  return {};
}

Result<std::optional<Subject>> RuleStage::subject(const SubjectKey& key) const {
  if (const auto changed = changed_.find(key); changed != changed_.end())
    return std::optional(changed->second);
  CIRCULA_TRY(const auto stored, stored_state_.get(subject_row_key(crypto::sha256(key))));
  if (!stored) return std::nullopt;
  CIRCULA_TRY(auto row, decode_subject_row(*stored));
  return std::optional(std::move(row.subject));
}

}  // namespace circula::ledger
