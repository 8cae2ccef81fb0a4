#include "ledger/audit/audit.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <fmt/core.h>
#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/audit/audit_about.h"
#include "ledger/audit/audit_ahead.h"
#include "ledger/audit/audit_checkpoint.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/audit/audit_news.h"
#include "ledger/audit/audit_point.h"
#include "ledger/audit/audit_stored.h"
#include "ledger/audit/pledge_patterns.h"
#include "ledger/audit/rule_stage.h"
#include "ledger/audit/saved_state.h"
#include "ledger/audit/turnover_facts.h"
#include "ledger/format/block.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/format/recovery.h"
#include "ledger/officers.h"
#include "ledger/storage/scratch_store.h"

namespace circula::ledger {
namespace {

class ChainAudit {
 public:
  ChainAudit(const AuditSource& source, const AuditOptions& options) : source_(source), options_(options) {}

  Result<AuditReport> run() {
    auto report = audit();
    // Findings are void as well: a rule takes a subject that it cannot read for a missing one.
    for (const ScratchStore* store : {&state_, &tree_rows_, &table_rows_}) {
      if (!store->failed()) continue;
      const Error cause = store->failure();
      return error(
          cause.code,
          UserMessage("the audit's temporary files failed; set TMPDIR to a working disk with free space: {}",
                      cause.detail));
    }
    return report;
  }

 private:
  Result<AuditReport> audit() try {
    if (auto begun = begin(); !begun) return begun.error();
    BlocksAhead ahead(source_.chain, report_.chain_id);
    while (!is_broken_) {
      auto next = ahead.next(configuration_);
      if (!next) {
        find("I01", fmt::format("the next block cannot be read: {}", next.error().detail));
        is_broken_ = true;
        break;
      }
      if (!*next) break;
      auto go_on = block(**next);
      if (!go_on) return go_on.error();
      is_broken_ = !*go_on;
      if (is_broken_) break;
      if (options_.progress) options_.progress(ledger_->position().height);
    }
    CIRCULA_TRY(flush());
    rule_stage_->finish(report_);
    if (report_.blocks == 0 && report_.good() && report_.continued_from == 0)
      return error(Code::E_NOTHING, "the chain has no blocks");
    return finish();
  } catch (const StorageFault& fault) {
    return fault.error;
  }

  void find(std::string_view rule, std::string text) {
    const std::uint64_t height = ledger_ == nullptr ? 0 : ledger_->position().height + 1;
    report_.findings.add(rule, height, std::move(text));
  }

  Result<void> begin() {
    auto genesis = Genesis::decode(source_.genesis.genesis);
    if (!genesis) return genesis.error();
    report_.origin = genesis->message().origin();
    report_.chain_id = genesis->chain_id();
    report_.signatures += source_.genesis.signatures.size();
    if (auto signed_by_all = genesis->check_signatures(source_.genesis.signatures); !signed_by_all) {
      find("I03", fmt::format("genesis: {}", signed_by_all.error().detail));
    }
    configuration_ = configuration_before_ = genesis->configuration();
    rules_ = audit_rules();
    turnover_ = add_rule<TurnoverFacts>();
    pledges_ = add_rule<PledgePatterns>();
    checkpoints_.emplace(source_.final_note, options_.known, report_);
    const TreeSpill spill{&tree_rows_, options_.limits.part_rows, options_.limits.batch_bytes};
    stored_.emplace(source_, report_, spill);
    if (!options_.begin.empty()) {
      CIRCULA_TRY(restore(options_.begin));
    } else if (!options_.point_file.empty() && file_exists(system_disk(), options_.point_file)) {
      CIRCULA_TRY(map_audit_point(options_.point_file, std::bind_front(&ChainAudit::restore, this)));
    }
    CIRCULA_TRY(ledger_, Ledger::open(*genesis, state_, stored_->index(), *options_.rules, {},
                                      options_.limits.cache_bytes, spill));
    rule_stage_.emplace(*ledger_, state_, rules_, guarantees_);
    return report_.continued_from == 0 ? enqueue({}) : go_on();
  }

  template <class Rule>
  Rule* add_rule() {
    return static_cast<Rule*>(rules_.emplace_back(std::make_unique<Rule>()).get());
  }

  // Everything that the next audit needs; in the same order for both ways.
  void remember(AuditMemory& memory, proto::IndexedBlock& last) {
    memory(report_.continued_from, last, configuration_, configuration_before_, report_.checkpoint_size,
           report_.earlier, stored_->index(), news_);
    for (const auto& rule : rules_) {
      if (rule->memory_name().empty()) rule->remember(memory);
    }
  }

  // New rules extend this layout through remember_named().
  static constexpr std::uint64_t kMemoryVersion = 3;
  // Of releases up to 0.5.0. Such an audit kept no sales, so the next one starts from genesis.
  static constexpr std::uint64_t kMemoryWithoutSales = 2;

  Result<void> restore(ByteView point) {
    AuditMemory memory(point, &tables_);
    std::uint64_t version = 0;
    Digest chain_id{};
    memory(version, chain_id);
    if (version != kMemoryVersion && version != kMemoryWithoutSales)
      return error(Code::E_FORMAT_VERSION,
                   "the earlier audit was run by a different version; audit again from genesis");
    if (chain_id != report_.chain_id)
      return error(Code::E_CHAIN,
                   UserMessage("the earlier audit was of chain {}, but this is chain {}",
                               crypto::to_hex(chain_id.view()), crypto::to_hex(report_.chain_id.view())));
    proto::IndexedBlock last, first;
    if (version == kMemoryWithoutSales) {
      auto& [height, hash] = passes_.emplace();
      memory(height, last);
      hash = last.block_hash();
      report_.has_restarted = true;
      return memory.good() ? Result<void>() : error(Code::E_FILE, "the earlier audit cannot be read");
    }
    remember(memory, last);
    CIRCULA_TRY(const ByteView guarantees, restore_state(memory, state_));
    if (!remember_named(rules_, memory) || !guarantees_.restore(guarantees, tables_))
      return error(Code::E_FILE, "the earlier audit cannot be read");
    first.set_block_hash(std::string(report_.chain_id.text()));
    IndexWriter held;
    held.add_block(0, first);
    held.add_block(report_.continued_from, last);
    stored_->index().hold(held.rows());
    return {};
  }

  // The chain must still have the block at which the earlier audit ended.
  Result<void> go_on() {
    const Position& here = ledger_->position();
    if (auto good = checkpoints_->begin_at(here); !good) return good;
    auto last = source_.chain.go_to(here.height);
    const auto decoded =
        last && *last ? decode_block(**last, report_.chain_id) : Result<Block>(error(Code::E_NOT_FOUND, ""));
    is_broken_ = !decoded || decoded->frame.hash != here.block_hash;
    if (is_broken_) {
      find_rewritten(here.height);
    } else {
      stored_->begin_behind(*ledger_);
    }
    return {};
  }

  void find_rewritten(std::uint64_t height) {
    report_.findings.add(
        "I37", height,
        fmt::format("block {} of the earlier audit is not in the chain: the chain was truncated or rewritten",
                    height));
  }

  // REQUIRES: the ledger is flushed, and nothing was found that execution cannot go on from.
  Result<void> save(const AuditMemory::Sink& sink) {
    const Position& here = ledger_->position();
    proto::IndexedBlock last;
    last.set_block_hash(std::string(here.block_hash.text()));
    last.set_state_root(std::string(ledger_->state_root().text()));
    last.set_root_after(std::string(here.log.root().text()));
    AuditMemory memory(sink);
    std::uint64_t version = kMemoryVersion;
    Digest chain_id = report_.chain_id;
    memory(version, chain_id);
    const std::uint64_t began = std::exchange(report_.continued_from, here.height);
    AuditList before = report_.earlier;
    report_.earlier.append(report_.findings.broken());
    remember(memory, last);
    report_.continued_from = began;
    report_.earlier = std::move(before);
    CIRCULA_TRY(save_state(memory, state_, guarantees_));
    remember_named(rules_, memory);
    memory.drain();
    return {};
  }

  Result<void> keep_end() {
    if (!options_.next_point_file.empty()) {
      CIRCULA_TRY(stream_audit_point(options_.next_point_file, std::bind_front(&ChainAudit::save, this)));
      report_.is_saved = true;
    }
    if (!options_.keeps_end) return {};
    return save([this](ByteView piece) { crypto::put_bytes(report_.end, piece); });
  }

  // Whether the audit can go on with the next block.
  Result<bool> block(const VerifiedBlock& read) {
    const Result<Block>& decoded = read.block;
    if (!decoded) {
      find("I02", fmt::format("cannot decode the block: {}", decoded.error().detail));
      return false;
    }
    const Position& parent = ledger_->position();
    if (auto good =
            check_block(*decoded, {parent.height, parent.term, parent.block_hash, parent.time_ms},
                        ledger_->genesis().message().clock(), {configuration_, configuration_before_});
        !good) {
      find("I01", good.error().field + ": " + good.error().detail.text());
      return false;
    }
    const std::size_t found = report_.findings.kept().size();
    check_signatures(read);
    const auto members = ledger_->members();
    if (!members) return members.error();
    if (decoded->frame.header.kind == BlockKind::kRecovery) {
      recover(decoded->frame);
    } else if (!decoded->frame.configuration.empty()) {
      change_configuration(*decoded, *members);
    }
    CIRCULA_TRY(const ExecutedBlock executed, ledger_->execute(*decoded));
    observe_faults(executed);
    ++report_.blocks;
    if (passes_ && passes_->second == decoded->frame.hash.text()) passes_.reset();
    report_.findings.explain(found, ledger_->position().time_ms, {});
    CIRCULA_TRY(enqueue(decoded->bodies));
    const bool recovers = decoded->frame.header.kind == BlockKind::kRecovery;
    checkpoints_->block(*ledger_, recovers ? configuration_ : members->now);
    report_.findings.explain(0, ledger_->position().time_ms, {});
    return true;
  }

  void observe_faults(const ExecutedBlock& executed) {
    std::optional<std::uint64_t> observed;  // an entry's clean-up can fault too
    for (const ContainedFault& fault : executed.faults) {
      const EntryName& entry = fault.entry;
      if (std::exchange(observed, entry.log_index) == entry.log_index) continue;
      std::string text =
          entry.deadline
              ? fmt::format("a bug in deadline rule {} failed the deadline of {}; it is not retried",
                            entry.deadline->rule, entry.deadline->subject)
              : fmt::format("a bug in a rule failed record {}", crypto::to_hex(must(entry.record_id).view()));
      report_.findings.observe("rule_fault", executed.height, std::move(text), entry.log_index);
    }
  }

  void check_signatures(const VerifiedBlock& read) {
    const BlockFrame& frame = read.block->frame;
    const proto::Member* proposer = find_member(configuration_, frame.header.proposer);
    if (proposer == nullptr) proposer = find_member(configuration_before_, frame.header.proposer);
    assert(proposer != nullptr && "check_block() has found it in one of them");

    // The members may have changed since it was read.
    const auto key = PublicKey::from(crypto::as_bytes(proposer->node_key()));
    if (read.header_signed_by != key && !is_signed_by(frame, key))
      find("I03", fmt::format("the header's signature by {} is invalid", crypto::to_hex(key.view())));
    for (const PublicKey& signer : read.forged)
      find("I03", fmt::format("an envelope's signature by {} is invalid", crypto::to_hex(signer.view())));
    report_.signatures += 1 + read.signatures;
  }

  // Members and rules change by steps to what an executed record authorised; from rules 1 on to the next ones
  // officers do.
  void change_configuration(const Block& block, const Members& members) {
    auto next = *parse_canonical<proto::Configuration>(block.frame.configuration);
    const BlockHeader& header = block.frame.header;
    if (!next.rules().approvals().empty()) {
      const auto agreed = check_agreed_rules(*ledger_, next.rules(), header.time_ms);
      if (!agreed) find("I36", fmt::format("the rules upgrade was not approved: {}", agreed.error().detail));
    } else if (!members.next ||
               serialise_canonical(next_step(configuration_, *members.next)) != block.frame.configuration) {
      find("I36", "no executed record authorises this configuration");
    }
    if (rules_of(next) != rules_of(configuration_)) {
      report_.findings.observe("rules", header.height,
                               fmt::format("rules {} are in force from this block on", rules_of(next)),
                               ledger_->position().log.size());
    }
    follow(std::move(next));
  }

  // No decision authorises it, but officers do; and whoever reads the audit is told.
  void recover(const BlockFrame& frame) {
    proto::Configuration next = *parse_canonical<proto::Configuration>(frame.configuration);
    const Position& parent = ledger_->position();
    const auto officers = recovery_officers(*ledger_, frame.header.height, frame.header.parent, next);
    if (!officers)
      find("I36", fmt::format("the recovery lacks valid officer approvals: {}", officers.error().detail));
    const std::string approval = officers ? fmt::format("signed by officers of {}", fmt::join(*officers, " "))
                                          : "not signed by authorised officers";
    std::string text = fmt::format(
        "node {} continued alone without nodes {}; any blocks after {} that only they stored are lost; it "
        "reported block {} as final; {}",
        frame.header.proposer, lost_nodes(next.recovery()), parent.height, next.recovery().final_height(),
        approval);
    report_.findings.observe("recovery", frame.header.height, std::move(text), parent.log.size());
    follow(std::move(next));
    checkpoints_->recovered(*ledger_, configuration_);
  }

  void follow(proto::Configuration next) {
    configuration_before_ = std::exchange(configuration_, std::move(next));
  }

  // Adds the block that was just executed to the batch.
  Result<void> enqueue(const std::vector<EnvelopePtr>& bodies) {
    const std::uint64_t height = ledger_->position().height;
    batch_.push_back({height, &ledger_->rules(), bodies, std::exchange(report_.findings, {})});
    for (const EnvelopePtr& body : bodies) body_bytes_ += body->bytes().size();
    if (stored_->has_store_at(height)) {
      CIRCULA_TRY(flush());
      stored_->compare_stores(*ledger_, state_);
    }
    return body_bytes_ + ledger_->pending_bytes() > options_.limits.batch_bytes ? hand_over()
                                                                                : Result<void>();
  }

  Result<void> hand_over() {
    CIRCULA_TRY(wait_for_batch());
    CIRCULA_TRY(ledger_->set_aside());
    body_bytes_ = 0;
    checking_ = std::async(&ChainAudit::check_and_store, this, std::exchange(batch_, {}));
    if (state_.lacks_disk() && options_.on_no_scratch && !std::exchange(has_warned_, true))
      options_.on_no_scratch(scratch_);
    return {};
  }

  // Runs on another thread, which owns the rules and their tables until wait_for_batch().
  Result<void> check_and_store(std::vector<BlockToCheck> batch) {
    CIRCULA_TRY(rule_stage_->check(batch));
    batch.clear();
    AuditMemory spill(tables_);
    for (const auto& rule : rules_) rule->remember(spill);
    guarantees_.save(spill);
    return ledger_->write_aside();
  }

  Result<void> wait_for_batch() { return checking_.valid() ? checking_.get() : Result<void>(); }

  Result<void> flush() {
    CIRCULA_TRY(hand_over());
    return wait_for_batch();
  }

  // Entries that are not final are left out, because a single node could have made them up.
  void follow_money() {
    const TurnoverQuestion& question = options_.turnover;
    const std::uint64_t last =
        report_.checkpoint_size > 0 ? report_.checkpoint_size : ledger_->position().log.size();
    pledges_->observe_round_trips(turnover_->groups(question, last), report_.findings);
    if (question.at && (*question.at == 0 || *question.at > last)) {
      report_.turnover_error = error(
          Code::E_USAGE,
          UserMessage("--at must be from 1 to {}, the number of final entries, not {}", last, *question.at));
    } else if (auto turnover = turnover_->turnover(question, question.at.value_or(last), *ledger_)) {
      report_.turnover = std::move(*turnover);
    } else {
      report_.turnover_error = turnover.error();
    }
  }

  // REQUIRES: the ledger is flushed.
  Result<AuditReport> finish() {
    const Position& here = ledger_->position();
    checkpoints_->finish(here);
    if (passes_ && passes_->first > 0) find_rewritten(passes_->first);
    for (const auto& rule : rules_) rule->finish(*ledger_, report_.findings);
    if (!is_broken_) follow_money();
    stored_->finish(*ledger_);
    report_.height = here.height;
    report_.time_ms = here.time_ms;
    report_.log_size = here.log.size();
    report_.log_root = here.log.root();
    report_.state_root = ledger_->state_root();
    const auto make_readable = [&](std::string& text) {
      text = with_readable_ids(text);
      add_names(text, *ledger_, report_.names);
    };
    report_.findings.make_readable(make_readable);
    report_.guarantees = guarantees_.report();
    for (AuditFinding& violation : report_.guarantees.legacy.kept) make_readable(violation.text);
    if (options_.news_above_hundredths)
      report_.news =
          news_.take(report_, *options_.news_above_hundredths, !options_.turnover.regulator.empty());
    const bool is_of_voters = std::ranges::none_of(report_.findings.kept(),
                                                   [](const AuditFinding& one) { return one.rule == "I37"; });
    if (!is_broken_ && is_of_voters && !state_.failed()) {
      CIRCULA_TRY(keep_end());
    }
    return std::move(report_);
  }

  const AuditSource& source_;
  const AuditOptions& options_;
  const std::string scratch_ =
      options_.scratch_directory.empty() ? scratch_directory() : options_.scratch_directory;
  ScratchStore state_{scratch_, options_.limits.store_bytes};
  ScratchStore tree_rows_{scratch_, options_.limits.store_bytes};
  ScratchStore table_rows_{scratch_, options_.limits.store_bytes};
  TableStore tables_{table_rows_, options_.limits.table_rows};
  AuditRules rules_;
  TurnoverFacts* turnover_ = nullptr;  // both are in rules_
  PledgePatterns* pledges_ = nullptr;
  NewsMemory news_;
  // The height and hash of the block at which an older audit ended, until this one has passed it.
  std::optional<std::pair<std::uint64_t, std::string>> passes_;
  GuaranteeAudit guarantees_;
  AuditReport report_;
  std::optional<StoredComparison> stored_;
  std::unique_ptr<Ledger> ledger_;
  proto::Configuration configuration_;
  proto::Configuration configuration_before_;
  std::optional<CheckpointAudit> checkpoints_;
  bool is_broken_ = false;  // nothing can be executed any more
  bool has_warned_ = false;
  std::optional<RuleStage> rule_stage_;
  std::vector<BlockToCheck> batch_;
  std::size_t body_bytes_ = 0;          // in batch_
  std::future<Result<void>> checking_;  // last, so that it ends before what it uses
};

}  // namespace

Result<AuditReport> audit_chain(const AuditSource& source, const AuditOptions& options) {
  return ChainAudit(source, options).run();
}

}  // namespace circula::ledger
