#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/state_tree.h"
#include "crypto/try.h"
#include "ledger/audit/audit_approvals.h"
#include "ledger/audit/audit_assessors.h"
#include "ledger/audit/audit_bills.h"
#include "ledger/audit/audit_clearing.h"
#include "ledger/audit/audit_controls.h"
#include "ledger/audit/audit_disputes.h"
#include "ledger/audit/audit_duties.h"
#include "ledger/audit/audit_gates.h"
#include "ledger/audit/audit_key_recoveries.h"
#include "ledger/audit/audit_offers.h"
#include "ledger/audit/audit_operations.h"
#include "ledger/audit/audit_pledges.h"
#include "ledger/audit/audit_rule.h"
#include "ledger/audit/audit_safeguards.h"
#include "ledger/audit/audit_seizures.h"
#include "ledger/audit/audit_sharing.h"
#include "ledger/audit/audit_table.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {
namespace {

// I02: an id is spent once in the whole chain. Whoever repeats it repeats its expiry, and after that nothing
// can take effect any more: so only the ids of records that have not expired are kept.
class SpentOnce final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    const auto* record = std::get_if<RecordEntry>(&entry.entry);
    // What is decided leaves an effect, `spent` at the least; a rule may decide for E_TIME too.
    if (record == nullptr || record->effects == 0 || entry.record == nullptr) return;
    while (!spent_.empty() && (spent_.begin()->first + 1) * kHourMs <= entry.time_ms)
      spent_.erase(spent_.begin());
    const std::uint64_t expires_ms = entry.record->fields.expires_at_ms();
    const auto id = [record] { return crypto::to_hex(record->record_id.view()); };
    if (expires_ms <= entry.time_ms) {
      findings.add("I02", entry.height, fmt::format("record {} took effect after it had expired", id()),
                   entry.index);
    } else if (!spent_[expires_ms / kHourMs].insert(record->record_id)) {
      findings.add("I02", entry.height, fmt::format("record {} took effect twice", id()), entry.index);
    }
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(spent_); }

 private:
  static constexpr std::uint64_t kHourMs = 3'600'000;
  std::map<std::uint64_t, AuditSet<Digest>> spent_;  // by the hour of expiry
};

// I04 and I38: every history, rebuilt from the effects of the entries, is the one that the state commits; the
// effects are those that the entries commit; and the state root is that of exactly these subjects.
class RebuiltHistories final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    std::vector<Digest> leaves;
    const EffectLeaves salted(entry.salt_seed);
    for (const AppliedEffect& effect : entry.effects) {
      leaves.push_back(salted.leaf(static_cast<std::uint16_t>(leaves.size()), effect.subject, effect.bytes));
      crypto::CompactRange& history = histories_[effect.subject];
      const auto decoded = decode_effect(effect.bytes);
      if (!decoded || decoded->seq != history.size()) {
        findings.add(
            "I04", entry.height,
            fmt::format("the versions of {} are not contiguous at {}", effect.subject, history.size()),
            entry.index);
      }
      history.append(history_leaf(entry.index, effect.bytes));
    }
    if (committed(entry.entry) != std::pair(leaves.size(), crypto::tree_head(leaves)) &&
        !std::holds_alternative<BlockEntry>(entry.entry)) {
      findings.add("I38", entry.height, "the entry commits to different effects", entry.index);
    }
  }

  // The histories and the state are sorted differently, and looking each subject up would take longer as the state
  // grows. So both are read in their own order, and compared as sets.
  void finish(const Ledger& ledger, AuditFindings& findings) override {
    const std::uint64_t height = ledger.position().height;
    HistorySet rebuilt{ledger.position().log.root()}, stored = rebuilt;
    histories_.each([&](const SubjectKey& key, const crypto::CompactRange& history) {
      rebuilt.add(crypto::sha256(key), history);
    });
    const auto root = read_state(ledger, stored);
    if (!root) throw StorageFault{root.error()};
    const std::uint64_t missing = rebuilt == stored ? 0 : report_differences(ledger, findings);
    if (*root != ledger.state_root() || stored.count != rebuilt.count - missing)
      findings.add("I38", height, "the state root does not match the subjects that have a history");
  }
  void remember(AuditMemory& memory) override { memory(histories_); }

 private:
  // A hash that ignores the order of its items. The salt commits to both sides, so nobody can choose items that cancel.
  struct HistorySet {
    Digest salt;
    Digest sum{};
    std::uint64_t count = 0;

    void add(const Digest& key_hash, const crypto::CompactRange& history) {
      const Digest item =
          crypto::Sha256().update(salt.view()).update(key_hash.view()).update(history.serialise()).finish();
      std::ranges::transform(sum, item, sum.data(), std::bit_xor());
      ++count;
    }
    bool operator==(const HistorySet&) const = default;
  };

  // Returns the root of the stored subjects. It builds one part of the tree at a time.
  static Result<Digest> read_state(const Ledger& ledger, HistorySet& histories) {
    using crypto::StateTree;
    std::vector<crypto::StatePartHead> heads(StateTree::kParts);
    std::size_t number = 0;
    std::vector<crypto::StateRow> rows;
    const auto close_part = [&] {
      const crypto::StatePart part(std::exchange(rows, {}));
      heads[number] = {static_cast<std::uint32_t>(part.size()), part.node().hash};
    };
    const auto add = [&](ByteView key, ByteView value) {
      const auto row = decode_subject_row(value);
      if (!row) return true;
      const Digest key_hash = Digest::from(key.subspan(1));
      if (StateTree::part_of(key_hash) != number) close_part();
      number = StateTree::part_of(key_hash);
      rows.push_back({key_hash, crypto::sha256(row->value)});
      histories.add(key_hash, row->subject.history);
      return true;
    };
    CIRCULA_TRY(const auto state, ledger.state_rows());
    CIRCULA_TRY(state->scan(KeyRange::prefix(row_tag(kSubjectRows)), Direction::kForward, add));
    close_part();
    return StateTree(heads).root();
  }

  // Returns the number of subjects that the state lacks.
  std::uint64_t report_differences(const Ledger& ledger, AuditFindings& findings) {
    const std::uint64_t height = ledger.position().height;
    std::uint64_t missing = 0;
    histories_.each([&](const SubjectKey& key, const crypto::CompactRange& history) {
      const auto subject = ledger.subject(key);
      if (!subject || !*subject) {
        ++missing;
        findings.add("I38", height, fmt::format("{} has a history but is missing from the state", key));
      } else if ((*subject)->count() != history.size() || (*subject)->history.root() != history.root()) {
        findings.add("I38", height, fmt::format("the state commits to a different history of {}", key));
      }
    });
    return missing;
  }

  static std::pair<std::size_t, Digest> committed(const Entry& entry) {
    return std::visit(
        [](const auto& one) -> std::pair<std::size_t, Digest> {
          if constexpr (requires { one.effects_root; }) {
            return {one.effects, one.effects_root};
          } else {
            return {};
          }
        },
        entry);
  }

  AuditTable<SubjectKey, crypto::CompactRange> histories_;
};

}  // namespace

void AuditFinding::remember(AuditMemory& memory) { memory(rule, height, entry, text, time_ms, about); }
void AuditList::remember(AuditMemory& memory) { memory(count, kept); }

bool remember_named(const AuditRules& rules, AuditMemory& memory) {
  if (memory.reads()) {
    while (memory.good() && !memory.at_end()) {
      std::string name;
      memory(name);
      const auto rule = std::ranges::find(rules, name, &AuditRule::memory_name);
      if (name.empty() || rule == rules.end()) return false;
      (*rule)->remember(memory);
    }
    return memory.good();
  }
  for (const auto& rule : rules) {
    std::string name = rule->memory_name();
    if (name.empty()) continue;
    // Empty containers and optionals, and zeros, are all encoded as zero bytes.
    bool is_empty = true;
    AuditMemory own([&is_empty](ByteView piece) {
      is_empty = is_empty && std::ranges::count(piece, 0) == std::ssize(piece);
    });
    rule->remember(own);
    own.drain();
    if (!is_empty) memory(name, *rule);
  }
  return true;
}

AuditRules audit_rules() {
  AuditRules rules;
  rules.push_back(std::make_unique<SpentOnce>());
  rules.push_back(std::make_unique<RebuiltHistories>());
  rules.push_back(make_holders_rule());
  rules.push_back(make_title_tables_rule());
  rules.push_back(make_title_moves_rule());
  rules.push_back(make_listings_rule());
  rules.push_back(make_certificates_rule());
  rules.push_back(make_licences_rule());
  rules.push_back(make_asked_royalties_rule());
  rules.push_back(make_frozen_titles_rule());
  rules.push_back(make_frozen_money_rule());
  rules.push_back(make_money_rule());
  rules.push_back(make_payout_results_rule());
  rules.push_back(make_deposits_rule());
  rules.push_back(make_payout_keys_rule());
  rules.push_back(make_decisions_rule());
  rules.push_back(make_key_recoveries_rule());
  rules.push_back(make_trade_patterns());
  rules.push_back(std::make_unique<ApprovalAudit>());
  rules.push_back(make_gates_rule());
  rules.push_back(make_assessors_rule());
  rules.push_back(make_controls_rule());
  rules.push_back(make_disputes_rule());
  rules.push_back(make_seizures_rule());
  rules.push_back(make_overdue_duties_rule());
  rules.push_back(make_bills_rule());
  rules.push_back(make_pledges_rule());
  rules.push_back(make_sharing_rule());
  rules.push_back(make_clearing_rule());
  rules.push_back(make_operations_rule());
  rules.push_back(make_safeguards_rule());
  rules.push_back(make_offers_rule());
  return rules;
}

}  // namespace circula::ledger
