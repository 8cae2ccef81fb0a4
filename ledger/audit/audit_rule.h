// What an audit looks at besides re-execution: a rule follows the chain entry by entry and finds what breaks
// an invariant (docs/reference/proofs.md, "Invariants"). Rules do not trust the code that executes: they add up the
// effects again.
//
// A record family adds its rules to audit_rules.cpp.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "ledger/audit/audited_state.h"
#include "ledger/format/entry.h"
#include "ledger/ledger.h"

namespace circula::ledger {

class AuditMemory;

struct AuditFinding {
  std::string rule;  // "I38"; of an observation its pattern, "split"
  std::uint64_t height = 0;
  std::optional<std::uint64_t> entry = {};  // log index
  std::string text;
  std::uint64_t time_ms = 0;  // of its block
  std::string about = {};     // the record: what it is, objects, amounts, parties (audit_about.h)
  // Of a pattern of trade: the log indices of all its deals, starting with `entry`.
  std::vector<std::uint64_t> entries = {};

  void remember(AuditMemory& memory);
};

// Counts everything and keeps the first, so that a chain that is wrong throughout does not fill the memory.
struct AuditList {
  static constexpr std::size_t kKeptMax = 1000;
  std::uint64_t count = 0;
  std::vector<AuditFinding> kept;

  void add(AuditFinding finding) {
    ++count;
    if (kept.size() < kKeptMax) kept.push_back(std::move(finding));
  }
  void append(const AuditList& later) {
    for (const AuditFinding& finding : later.kept) add(finding);
    count += later.count - later.kept.size();
  }
  void remember(AuditMemory& memory);
};

class AuditFindings {
 public:
  void add(std::string_view rule, std::uint64_t height, std::string text,
           std::optional<std::uint64_t> entry = std::nullopt) {
    broken_.add({std::string(rule), height, entry, std::move(text)});
  }
  void append(const AuditList& findings) { broken_.append(findings); }
  void append(const AuditFindings& later) {
    broken_.append(later.broken_);
    observed_.append(later.observed_);
  }
  // What breaks no rule and is worth a regulator's look: a pattern, not a finding.
  void observe(std::string_view pattern, std::uint64_t height, std::string text, std::uint64_t entry) {
    observed_.add({std::string(pattern), height, entry, std::move(text)});
  }
  // A pattern that consists of several entries. REQUIRES: there is at least one.
  void observe_all(std::string_view pattern, std::uint64_t height, std::string text,
                   std::vector<std::uint64_t> entries) {
    const std::uint64_t first = entries.front();
    observed_.add({.rule = std::string(pattern),
                   .height = height,
                   .entry = first,
                   .text = std::move(text),
                   .entries = std::move(entries)});
  }
  // Says when and about what those are that have been added since `first`, but for what is known already.
  void explain(std::size_t first, std::uint64_t time_ms, const std::string& about) {
    for (std::size_t at = first; at < broken_.kept.size(); ++at) {
      AuditFinding& finding = broken_.kept[at];
      if (finding.time_ms != 0) continue;
      finding.time_ms = time_ms;
      finding.about = about;
    }
  }
  // Changes every text.
  template <class Change>
  void make_readable(Change&& change) {
    for (AuditList* list : {&broken_, &observed_}) {
      for (AuditFinding& finding : list->kept) {
        change(finding.text);
        change(finding.about);
      }
    }
  }
  [[nodiscard]] std::uint64_t count() const { return broken_.count; }
  [[nodiscard]] const AuditList& broken() const { return broken_; }
  [[nodiscard]] const std::vector<AuditFinding>& kept() const { return broken_.kept; }
  [[nodiscard]] const AuditList& observed() const { return observed_; }

 private:
  AuditList broken_;
  AuditList observed_;
};

// One entry of the chain as re-execution gives it.
struct AuditedEntry {
  std::uint64_t index = 0;
  std::uint64_t height = 0;
  std::uint64_t time_ms = 0;
  const Entry& entry;
  const SignedRecord* record;  // of a record entry
  ByteView salt_seed;          // of its effects (subject.h); empty for a block entry
  const std::vector<AppliedEffect>& effects;
  // As of the end of the entry's block, for facts that predate a rule's memory.
  const AuditedState* state = nullptr;
};

class AuditRule {
 public:
  virtual ~AuditRule() = default;
  virtual void entry(const AuditedEntry& entry, AuditFindings& findings) = 0;
  // After the last block; the ledger is the re-executed one. REQUIRES: it is flushed, because a rule may scan state/.
  virtual void finish(const Ledger& ledger, AuditFindings& findings) = 0;
  // What entry() has learned, for an audit that goes on from here. Whatever grows with the number of titles or deals
  // belongs in an AuditTable.
  virtual void remember(AuditMemory& memory) = 0;
  // The name under which a saved audit stores that memory. Empty for the rules of 0.2.0, which have fixed positions.
  [[nodiscard]] virtual std::string memory_name() const { return {}; }
};

using AuditRules = std::vector<std::unique_ptr<AuditRule>>;
[[nodiscard]] AuditRules audit_rules();

// Writes or reads the named memories, which end a saved audit. Empty ones are omitted, so that releases without a rule
// can exchange saved audits with this one until the chain uses the rule's records. Reading returns false
// on an unknown name or damaged bytes.
bool remember_named(const AuditRules& rules, AuditMemory& memory);

// I18, I19: tables of holders.
[[nodiscard]] std::unique_ptr<AuditRule> make_holders_rule();
// I18: which rights have a table.
[[nodiscard]] std::unique_ptr<AuditRule> make_title_tables_rule();
// I19: shares that wait for the registrar.
[[nodiscard]] std::unique_ptr<AuditRule> make_title_moves_rule();
// I26: what is listed.
[[nodiscard]] std::unique_ptr<AuditRule> make_listings_rule();
// I28: when certificates are issued, and titles end.
[[nodiscard]] std::unique_ptr<AuditRule> make_certificates_rule();
// I21, I23: licences without a sale, above and beside each other.
[[nodiscard]] std::unique_ptr<AuditRule> make_licences_rule();
// I17: royalties that such licences ask for.
[[nodiscard]] std::unique_ptr<AuditRule> make_asked_royalties_rule();
// I29: what regulators have stopped.
[[nodiscard]] std::unique_ptr<AuditRule> make_frozen_titles_rule();
[[nodiscard]] std::unique_ptr<AuditRule> make_frozen_money_rule();
// I06, I07, I09, I10: money at the settlement banks.
[[nodiscard]] std::unique_ptr<AuditRule> make_money_rule();
// I06: payments and returns of payouts.
[[nodiscard]] std::unique_ptr<AuditRule> make_payout_results_rule();
// I39: deposits and their corrections.
[[nodiscard]] std::unique_ptr<AuditRule> make_deposits_rule();
// I40: how many finance keys have ordered a payout.
[[nodiscard]] std::unique_ptr<AuditRule> make_payout_keys_rule();
// Deals cut to stay below the approval limit.
[[nodiscard]] std::unique_ptr<AuditRule> make_trade_patterns();
// I36: what only the members may decide.
[[nodiscard]] std::unique_ptr<AuditRule> make_decisions_rule();

}  // namespace circula::ledger
