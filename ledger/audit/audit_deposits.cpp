#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "ledger/audit/audit_roll.h"
#include "ledger/audit/audit_rule.h"
#include "ledger/audit/audit_table.h"
#include "ledger/format/canonical.h"
#include "ledger/money/account.h"
#include "ledger/money/deposit.h"

namespace circula::ledger {
namespace {

template <class Fields>
Fields read_as(const std::string& bytes) {
  Fields fields;
  (void)fields.ParseFromString(bytes);
  return fields;
}

// What the postings of an entry come to: how much more each organisation has, less what it owes, and what
// has gone to the settlement bank.
class Worth {
 public:
  void add(const SubjectKey& account, const proto::Posted& posted) {
    // account/<kind>/<oid>@<exchange>/<currency>
    const std::size_t kind_at = account.find('/') + 1, oid_at = account.find('/', kind_at) + 1;
    const std::size_t at = account.find('@');
    if (at == std::string::npos) return;
    const std::string kind = account.substr(kind_at, oid_at - kind_at - 1);
    const std::string oid = account.substr(oid_at, at - oid_at);
    for (const proto::PostingLine& line : posted.lines()) {
      if (kind == "bank") {
        at_bank += line.amount_minor();
        continue;
      }
      of[oid] += kind == "claw" ? -line.amount_minor() : line.amount_minor();
      // What the guarantee fund has advanced is owed to it, and stands in no other account.
      if (kind == "claw" && line.counter().starts_with("account/fund/"))
        of[account.substr(at + 1, account.rfind('/') - at - 1)] += line.amount_minor();
    }
  }

  std::map<std::string, std::int64_t> of;
  std::int64_t at_bank = 0;
};

// Whoever a deposit names has what came in, and whoever it named before has that no more. A bank that takes
// back what is spent pays the rest itself, and is owed as much. Nobody else has more or less.
class Deposits final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    Worth worth;
    const AppliedEffect* changed = nullptr;
    const auto time_s = static_cast<std::int64_t>(entry.time_ms / 1000);
    for (const AppliedEffect& effect : entry.effects) {
      if (effect.subject.starts_with("deposit/")) changed = &effect;
      const bool is_key = effect.subject.starts_with("key/");
      if (!is_key && !effect.subject.starts_with("account/")) continue;
      const auto decoded = decode_effect(effect.bytes);
      if (!decoded) continue;  // I04's to find
      if (is_key) {
        roll_.follow(effect.subject, *decoded, time_s);
      } else {
        worth.add(effect.subject, read_as<proto::Posted>(decoded->fields));
      }
    }
    if (changed == nullptr) return;
    const auto effect = decode_effect(changed->bytes);
    if (!effect) return;  // I04's to find
    proto::DepositState& deposit = deposits_[changed->subject];
    const proto::DepositState before = deposit;
    if (effect->type == kEffectDepositMade) {
      deposit = read_as<proto::DepositState>(effect->fields);
    } else {
      const auto correction = read_as<proto::DepositCorrection>(effect->fields);
      if (entry.record != nullptr && !says(entry.record->fields, correction))
        findings.add("I39", entry.height, fmt::format("{} differs from its record", changed->subject),
                     entry.index);
      deposit.set_oid(correction.oid());
      deposit.set_amount_minor(correction.amount_minor());
      deposit.set_guarantee_fund(correction.guarantee_fund());
    }
    worth.of[before.oid()] += before.amount_minor();
    worth.of[deposit.oid()] -= deposit.amount_minor();
    // What is left over is what the bank has paid, which signs for it and is owed it.
    const std::int64_t covered_minor = worth.at_bank - (deposit.amount_minor() - before.amount_minor());
    std::int64_t owed_minor = 0;
    const bool is_banks = std::ranges::all_of(worth.of, [&](const auto& one) {
      if (one.second == 0) return true;
      owed_minor += one.second;
      return one.second > 0 && entry.record != nullptr &&
             roll_.finance_keys_of(one.first, entry.record->fields, time_s) > 0;
    });
    if (!is_banks || owed_minor != covered_minor)
      findings.add("I39", entry.height,
                   fmt::format("{} does not match the money that was moved", changed->subject), entry.index);
  }

  void finish(const Ledger& ledger, AuditFindings& findings) override {
    deposits_.each([&](const SubjectKey& key, const proto::DepositState& deposit) {
      const auto subject = ledger.subject(key);
      if (!subject || !*subject || (*subject)->fields != deposit.SerializeAsString())
        findings.add("I39", ledger.position().height,
                     fmt::format("the state of {} differs from its history", key));
    });
  }
  void remember(AuditMemory& memory) override { memory(roll_, deposits_); }

 private:
  static bool says(const proto::Record& record, const proto::DepositCorrection& correction) {
    const auto body = read_as<proto::DepositChange>(record.body());
    return serialise_canonical(body.correct()) == serialise_canonical(correction);
  }

  AuditRoll roll_;
  AuditTable<SubjectKey, proto::DepositState> deposits_;
};

}  // namespace

std::unique_ptr<AuditRule> make_deposits_rule() { return std::make_unique<Deposits>(); }

}  // namespace circula::ledger
