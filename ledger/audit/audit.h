// The audit of a chain: every block from genesis is checked and executed again, and what comes out is
// compared with what a node stored and signed (docs/reference/proofs.md, "Invariants"). Nothing stored is compared with
// something else stored.
//
//   I01       headers: height, parent, time, proposer, bodies
//   I02       canonical bytes; an id is spent once
//   I03       signatures of genesis, headers and envelopes
//   I04, I38  histories (audit_rule.h)
//   I05       state and log roots, entries, every row of state/ and index/ (audit_rows.h)
//   I36       configurations: by decision, or by officers after a majority was lost (also an observation);
//             decisions themselves (audit_rule.h)
//   I37       final checkpoints
//   G1 to G7  economic guarantees (audit_guarantees.h)
// Beside findings there are observations: what breaks no rule and a regulator looks at all the same. The audit also
// classifies turnover (turnover.h).
//
// An audit can go on from where an earlier one has ended: what it checks is the same, from there on.
//
// Invariants: 1. a difference is a finding, never an error; an error says that the audit could not be made;
// 2. a block that cannot be read, decoded or chained ends the audit with its finding; 3. the report depends neither
// on AuditLimits nor on the number of cores, except for the order of differences in index/.
//
// Memory: beyond AuditLimits, the state, its tree and the rules' tables are in scratch stores.
// Threads: the caller's executes. Others decode and verify later blocks (audit_ahead.h), apply the rules to earlier ones
// (rule_stage.h), and compare their rows (audit_rows.h).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "crypto/checkpoint.h"
#include "ledger/audit/audit_guarantees.h"
#include "ledger/audit/audit_rule.h"
#include "ledger/audit/turnover.h"
#include "ledger/format/genesis_file.h"
#include "ledger/proof/chain_source.h"

namespace circula::ledger {

struct AuditNews {
  enum class Kind : std::uint8_t { kFinding, kObservation, kTurnover };
  Kind kind = Kind::kFinding;
  AuditFinding finding = {};
  // Of a class that has risen.
  std::string currency = {}, exchange = {};
  TurnoverClass turnover_class = {};
  Wide before_minor = 0, now_minor = 0;
};

struct AuditReport {
  std::string origin;
  Digest chain_id{};
  std::uint64_t height = 0;  // of the last block executed
  std::uint64_t time_ms = 0;
  std::uint64_t log_size = 0;
  Digest log_root{};
  Digest state_root{};
  std::uint64_t checkpoint_size = 0;  // of the final checkpoint that agreed; 0: none
  std::string checkpoint;             // the same, as it was signed
  std::uint64_t checkpoint_height = 0, checkpoint_time_ms = 0;  // of its block, if `checkpoint` is set

  std::uint64_t blocks = 0;
  std::uint64_t entries = 0;     // of the log, all kinds
  std::uint64_t records = 0;     // record entries
  std::uint64_t signatures = 0;  // verified: genesis, headers, envelopes, checkpoint
  std::uint64_t effects = 0;
  std::uint64_t roots_compared = 0;  // recomputed ones with stored or signed ones
  // Files whose end was cut when the directory was opened: what was being written when the node ended. No
  // finding, but who was not killed has none.
  std::uint64_t torn_tails = 0;
  AuditFindings findings;
  GuaranteeReport guarantees;
  std::map<std::string, std::string> names;  // of organisations in findings and observations, by their code
  std::optional<Turnover> turnover;
  std::optional<Error> turnover_error;  // why there is none, unless the chain is broken
  std::vector<AuditNews> news;

  // Of an audit that went on from where another one had ended.
  std::uint64_t continued_from = 0;  // the height; 0: it began with genesis
  AuditList earlier;                 // findings until there
  Bytes end;                         // from where the next one can go on (audit_point.h); empty: from nowhere
  bool is_saved = false;             // in AuditOptions::next_point_file
  bool has_restarted = false;        // the saved audit is an older one, which lacks the sales

  [[nodiscard]] bool good() const { return findings.count() == 0; }
};

struct AuditSource {
  const GenesisFile& genesis;
  ChainSource& chain;
  std::string final_note;  // empty: the source has none
  // What a node stored besides; null when there is nothing to compare.
  Storage* state = nullptr;
  const LogIndex* index = nullptr;
  const Reader* index_rows = nullptr;  // the same, as it is stored; required with `index`
  bool has_earlier_index = false;  // of format 1, which has only the rows of blocks in common with this one
};

struct AuditLimits {
  std::size_t batch_bytes = 16 << 20;   // of executed envelopes and rows, before they are checked and stored
  std::size_t store_bytes = 8 << 20;    // in a scratch store, before it moves to disk
  std::size_t cache_bytes = 128 << 20;  // of subjects
  std::size_t table_rows = 100'000;     // in memory, for each AuditTable
  std::size_t part_rows = 64;           // in memory, for each part of the state tree
};

struct AuditOptions {
  std::function<void(std::uint64_t height)> progress = {};  // after each block; may be empty
  // A checkpoint that the auditor has from elsewhere: the chain must go on from there. Without one nobody can
  // tell that its end was cut off. Its signatures are the auditor's business.
  std::optional<crypto::Checkpoint> known = {};
  Bytes begin = {};        // `end` of an earlier report on this chain; empty: from genesis on
  bool keeps_end = false;  // fills `end` of the report, which takes as much memory as the state
  const RuleBook* rules = &rule_book();
  // As `begin` and `keeps_end`, but streamed from and to files (audit_point.h). The first need not exist.
  std::string point_file = {}, next_point_file = {};
  TurnoverQuestion turnover = {};
  std::optional<std::int64_t> news_above_hundredths = {};  // see audit_news.h; empty: no news
  std::string scratch_directory = {};                      // empty: the default of scratch_store.h
  // Called once if no files can be created there. The audit then continues in memory.
  std::function<void(const std::string& directory)> on_no_scratch = {};
  AuditLimits limits = {};
};

// E_NOTHING when there is no block at all.
[[nodiscard]] Result<AuditReport> audit_chain(const AuditSource& source, const AuditOptions& options = {});

// {"blocks", "entries", ..., "findings": count, "details": [{"rule", "height", "entry", "text", "time", "about"}],
// "observations": count, "observed": [{"pattern", "height", "entry", "text"}], "names": {oid: name}, "turnover",
// "news"} in one line.
[[nodiscard]] std::string audit_json(const AuditReport& report);

}  // namespace circula::ledger
