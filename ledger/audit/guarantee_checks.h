// One check for each guarantee of docs/guarantees.md. The facts that a check receives already include the entry.
// After changing what a check remembers, increment kGuaranteeMemoryVersion in audit_guarantees.cpp.
#pragma once

#include "ledger/agreements/agreement_v2.pb.h"
#include "ledger/assets/pledged_shares.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/audit/guarantee_facts.h"
#include "ledger/pledges/pledge.pb.h"

namespace circula::ledger {

// Collects one entry's violations of one guarantee.
struct ViolationSink {
  std::string_view guarantee;
  const CheckedEntry& entry;
  std::vector<Violation>& violations;

  // `inherited`: the violation is a defined consequence of an entry under older rules.
  void add(std::string_view cause, std::string text, bool inherited = false) const {
    violations.push_back({std::string(guarantee), std::string(cause), entry.audited().index, std::move(text),
                          inherited || entry.is_legacy()});
  }
};

class RoyaltiesCheck {
 public:
  void check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);
  void remember(AuditMemory& memory) { memory(owed_ppm_); }

 private:
  AuditTable<GuaranteeFacts::Version, std::map<std::string, std::uint32_t>> owed_ppm_;  // to licensed titles
};

class FreezesCheck {
 public:
  void check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);
  void remember(AuditMemory& memory) { memory(orders_, derived_); }

 private:
  struct Order {
    proto::RegFreeze freeze;
    bool legacy = false;
    void remember(AuditMemory& memory) { memory(freeze, legacy); }
  };
  void check_money(const CheckedEntry& entry, const ViolationSink& sink) const;
  void check_titles(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink) const;
  void check_twins(const std::string& id, const GuaranteeFacts& facts, const ViolationSink& sink) const;
  // These return the key of an order, or an empty string.
  [[nodiscard]] SubjectKey order_on_money(const std::string& oid, const std::string& venue) const;
  [[nodiscard]] SubjectKey order_on(const GuaranteeFacts::Version& version,
                                    const GuaranteeFacts& facts) const;

  std::map<std::string, std::map<SubjectKey, Order>> orders_;  // in force, by title, digest or organisation
  // Certified assets with sources, by digest and id; true if older rules certified them, and may not have listed them.
  AuditTable<std::string, std::map<std::string, bool>> derived_;
};

class ExclusivityCheck {
 public:
  void check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);
  void remember(AuditMemory& memory) { memory(exclusive_titles_, users_, late_users_, regional_buyers_); }

 private:
  using Holding = std::pair<std::string, std::string>;  // id and organisation
  void follow(const CheckedEntry& entry, const GuaranteeFacts& facts);
  void check_input(const GuaranteeFacts::Title& made, const std::string& input, const GuaranteeFacts& facts,
                   const ViolationSink& sink) const;
  void check_adoption(const std::string& id, const GuaranteeFacts& facts, const ViolationSink& sink) const;

  std::set<std::string> exclusive_titles_;  // that have ever had a sole or exclusive licence
  AuditSet<Holding> users_;                 // past and present holders of a title's right U
  std::map<Holding, bool> late_users_;  // that first acquired right U after a licence; true under older rules
  AuditSet<Holding> regional_buyers_;   // of a licence to derive from a product in some regions only
};

class MinimumIncomeCheck {
 public:
  void check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);
  void remember(AuditMemory& memory) { memory(versions_); }

 private:
  struct Guaranteed {
    std::map<std::string, std::int64_t> amounts_minor;  // by beneficiary
    proto::GuaranteePeriod period = proto::GUARANTEE_PERIOD_MONTH;
    std::set<std::pair<std::int64_t, std::int64_t>>
        paid;  // first and last period of each close with a top-up
    void remember(AuditMemory& memory) { memory(amounts_minor, period, paid); }
  };
  AuditTable<std::string, Guaranteed> versions_;  // by "<agreement>/<version>"
};

class ControlCheck {
 public:
  void check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);
  void remember(AuditMemory& memory) { memory(key_owners_, institutions_, learners_); }

 private:
  // Effects do not name a record's signers, so this alone reads the record.
  [[nodiscard]] std::set<std::string> signers(const CheckedEntry& entry) const;
  void check_keys(const CheckedEntry& entry, const ViolationSink& sink) const;
  void check_money(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink) const;
  void check_decisions(const CheckedEntry& entry, const ViolationSink& sink) const;

  std::map<std::string, std::string> key_owners_;
  std::set<std::string> institutions_;
  std::map<std::string, std::uint32_t> learners_;  // by operator
};

class PayoutsCheck {
 public:
  void check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);
  void remember(AuditMemory& memory) { memory(exited_, suspended_, funded_, pending_); }

 private:
  struct Pending {
    std::string venue, bank;
    bool legacy = false;
    std::set<std::string> reported;  // causes
    void remember(AuditMemory& memory) { memory(venue, bank, legacy, reported); }
  };
  void check_accounts(const CheckedEntry& entry, const ViolationSink& sink);
  void check_pending(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);

  std::set<std::string> exited_, suspended_;
  std::map<std::string, std::set<SubjectKey>> funded_;  // accounts with a balance, by owner
  std::map<std::string, Pending> pending_;              // by payout id
};

class PledgesCheck {
 public:
  void check(const CheckedEntry& entry, const GuaranteeFacts& facts, const ViolationSink& sink);
  void remember(AuditMemory& memory) { memory(listed_); }

 private:
  std::map<std::string, proto::PledgedState> listed_;  // by title, while it has open pledges
};

}  // namespace circula::ledger
