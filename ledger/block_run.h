// One block's execution: its entries, the log and the rows that they make. Used by Ledger, for a block and
// for a dry run alike, so that both follow one path.
#pragma once

#include <vector>

#include "ledger/format/entry.h"
#include "ledger/format/envelope.h"
#include "ledger/ledger.h"
#include "ledger/state/execution.h"
#include "ledger/state/log_index.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

// FUNDS_IN or PAYOUT.
[[nodiscard]] inline bool is_payment(const proto::Record& record) {
  return record.type() == 18 || record.type() == 29;
}

class BlockRun {
 public:
  BlockRun(BlockState& state, const ChainContext& chain, crypto::CompactRange log, std::uint64_t height,
           std::uint64_t time_ms);

  void genesis(const Genesis& genesis);
  void due(const DueRow& row);
  // What a configuration block has brought about.
  void configured(const proto::Configuration& configuration);
  void outage_since(std::uint64_t from_ms);
  void record(const Envelope& envelope, std::size_t position, std::uint32_t body);
  // Appends the block entry. `state_root` and `state_keys` are those after everything above.
  void seal(const BlockEntry& entry);

  // As record(), but shows what happened instead of keeping it in the log. With an index, it also explains the result.
  [[nodiscard]] DryRun dry_record(const SignedRecord& record, const LogIndex* explaining,
                                  const MonthlyContracts& monthly = {});

  // If `reader` must sign the draft: E_CONFLICT if it is outdated, or another error if its payment is already recorded.
  // Keeps nothing.
  [[nodiscard]] Result<void> check_draft_current(const SignedRecord& draft, const std::string& reader);

  [[nodiscard]] const crypto::CompactRange& log() const { return log_; }
  [[nodiscard]] std::vector<RecordOutcome> take_outcomes() { return std::move(outcomes_); }
  [[nodiscard]] std::vector<ContainedFault> take_faults() { return std::move(faults_); }
  [[nodiscard]] IndexWriter& rows() { return rows_; }

 private:
  [[nodiscard]] Execution begin(const SignedRecord* record, std::uint64_t time_ms, bool collects) const;
  // Runs `work` inside the fault boundary. After a fault, rolls the entry back and returns false.
  // `source` is the entry's SignedRecord or DueRow.
  template <class Source, class Work>
  [[nodiscard]] bool attempt(Execution& execution, const Source& source, const Work& work);
  // Runs a record that is in time and unspent, and spends it. Returns its outcome.
  [[nodiscard]] Error decide(Execution& execution, const SignedRecord& record, const Envelope& envelope);
  // Time and replay: E_TIME, E_EARLY, E_EXPIRED, E_REPLAY.
  [[nodiscard]] Result<void> check_first(const SignedRecord& record) const;
  // A dry run has no signed envelope, and `dry` receives the signatures that policies require.
  [[nodiscard]] Result<void> run_rule(Execution& execution, const SignedRecord& record,
                                      const Envelope* envelope, DryRun* dry = nullptr) const;
  [[nodiscard]] Result<void> take_room(const Execution& execution);
  [[nodiscard]] Result<void> check_expectations(const Execution& execution,
                                                const proto::Record& record) const;
  struct Effects {
    std::uint16_t count;
    Digest root;
  };
  Effects commit(Execution& execution, ByteView salt_seed, proto::IndexedEntry& row);
  // Of a rule that no record has: commits it and appends its entry.
  void system_entry(Execution& execution, std::uint16_t rule, const SubjectKey& subject, const Digest& seed);
  // The same for work that the ledger starts itself, at the time of the block.
  template <class Work>
  void ledger_entry(std::uint16_t rule, const SubjectKey& subject, const Work& work);
  void append(const Entry& entry, proto::IndexedEntry& row);

  BlockState& state_;
  const ChainContext& chain_;
  crypto::CompactRange log_;
  std::uint64_t height_;
  std::uint64_t time_ms_;
  IndexWriter rows_;
  proto::IndexedEntry record_row_;  // of each record in turn: it keeps its memory
  std::size_t effect_bytes_ = 0;
  std::size_t reserve_bytes_ = 0;  // of those, the shares that members took after the block was full
  std::map<std::string, std::size_t>
      large_effect_bytes_;  // by author, without the records that change little
  std::vector<RecordOutcome> outcomes_;
  std::vector<ContainedFault> faults_;
};

}  // namespace circula::ledger
