#include "ledger/ledger.h"

#include <algorithm>
#include <span>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/block_run.h"
#include "ledger/chain_context.h"
#include "ledger/explanation.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/genesis_switches.h"
#include "ledger/members/govern.pb.h"
#include "ledger/members/outage.h"
#include "ledger/members/pending_upgrade.h"
#include "ledger/state/due_queue.h"

namespace circula::ledger {
namespace {

using OptionalUpgrade = std::optional<proto::RulesInForce>;

Result<OptionalUpgrade> pending_upgrade_in(BlockState& state, std::uint32_t rules, const Genesis& genesis,
                                           std::uint64_t time_ms) {
  if (!has_feature(rules, Feature::kExpiringUpgrades) || !state.subject(config_key("upgrade")))
    return OptionalUpgrade();
  CIRCULA_TRY(const auto upgrade, read_config<proto::RulesInForce>(state, "upgrade"));
  return is_upgrade_pending(upgrade, rules, genesis.message(), time_ms) ? OptionalUpgrade(upgrade)
                                                                        : std::nullopt;
}

// A membership change precedes a pending upgrade.
Result<Members> members_in(BlockState& state, const Genesis& genesis, std::uint64_t time_ms) {
  CIRCULA_TRY(const auto now, read_config<proto::Configuration>(state, "voters"));
  if (state.subject(config_key("voters/next"))) {
    CIRCULA_TRY(const auto next, read_config<proto::NextVoters>(state, "voters/next"));
    if (next.has_configuration()) return Members{now, next.configuration()};
  }
  CIRCULA_TRY(const auto upgrade, pending_upgrade_in(state, rules_of(now), genesis, time_ms));
  return Members{now, upgrade ? std::optional(with_rules(now, *upgrade)) : std::nullopt};
}

Result<std::optional<Digest>> state_root_in(Storage& index, std::uint64_t height) {
  const auto row = LogIndex(index).block(height);
  if (!row) return row.error();
  if (!*row || (*row)->state_root().size() != Digest::kSize) return std::optional<Digest>();
  return std::optional(Digest::from(crypto::as_bytes((*row)->state_root())));
}

// The row by which an envelope is found: the first entries that decided, else the newest.
void index_envelope(IndexWriter& rows, const LogIndex& index, const Envelope& body, std::uint64_t height,
                    std::uint32_t number, std::span<const RecordOutcome> outcomes, bool is_repeated) {
  const bool decided = std::any_of(outcomes.begin(), outcomes.end(),
                                   [](const RecordOutcome& outcome) { return outcome.decides; });
  if (!decided) {
    if (auto known = index.envelope(body.id()); is_repeated || (known && *known)) return;
  }
  proto::IndexedEnvelope row;
  row.set_height(height);
  row.set_body(number);
  row.set_first_entry(outcomes.front().log_index);
  row.set_records(static_cast<std::uint32_t>(body.records().size()));
  rows.add_envelope(body.id(), row);
}

class CostMeter {
 public:
  CostMeter(const WriteBatch& rows, Stopwatch stopwatch)
      : rows_(rows), stopwatch_(stopwatch), last_(read()) {}

  // The cost of the envelope that was executed since the previous call.
  BodyCost lap(const Envelope& body) {
    const BodyCost before = std::exchange(last_, read());
    return {body.bytes().size() + last_.stored_bytes - before.stored_bytes, last_.time - before.time};
  }

 private:
  [[nodiscard]] BodyCost read() const {
    return {rows_.size_bytes(), stopwatch_ != nullptr ? stopwatch_() : std::chrono::nanoseconds()};
  }

  const WriteBatch& rows_;
  Stopwatch stopwatch_;
  BodyCost last_;
};

}  // namespace

Result<std::unique_ptr<Ledger>> Ledger::open(const Genesis& genesis, Storage& state, Storage& index,
                                             const RuleBook& book, const SubjectTree::Progress& progress,
                                             std::size_t cache_bytes, const TreeSpill& spill) {
  return open_stores(genesis, state, index, book,
                     {.progress = progress, .cached_bytes_max = cache_bytes, .spill = spill}, true);
}

Result<std::unique_ptr<Ledger>> Ledger::open_past(const Genesis& genesis, Storage& state, Storage& index,
                                                  const RuleBook& book, std::size_t cache_bytes) {
  return open_stores(genesis, state, index, book, {.cached_bytes_max = cache_bytes}, false);
}

Result<std::unique_ptr<Ledger>> Ledger::open_stores(const Genesis& genesis, Storage& state, Storage& index,
                                                    const RuleBook& book, StateStart start,
                                                    bool keeps_height) {
  for (const proto::RecordVersion& active : genesis.message().active()) {
    if (is_genesis_switch(genesis.message(), active)) continue;
    if (book.find_record_type(active.type(), active.version()) == nullptr) {
      return error(
          Code::E_FORMAT_VERSION,
          UserMessage("the genesis activates record type {} version {}, which this binary does not support",
                      active.type(), active.version()));
    }
  }
  start.root_of = [&index](std::uint64_t height) { return state_root_in(index, height); };
  auto opened = State::open(state, start);
  if (!opened) return opened.error();
  std::unique_ptr<Ledger> ledger(new Ledger(genesis, std::move(*opened), index, book, keeps_height));
  const bool is_new = !ledger->state_->position();
  auto members = is_new ? Result<Members>(Members{genesis.configuration(), {}}) : ledger->members();
  if (!members) return members.error();
  auto rules = ledger->find_rules(members->now);
  if (!rules) return rules.error();
  ledger->rules_ = *rules;
  if (is_new) {
    if (auto founded = ledger->execute_genesis(); !founded) return founded.error();
  } else if (auto good = ledger->check_consistency(); !good) {
    return good.error();
  }
  return ledger;
}

Result<const Rules*> Ledger::find_rules(const proto::Configuration& configuration) const {
  const std::uint32_t number = rules_of(configuration);
  if (const Rules* rules = book_.find(number)) return rules;
  const std::string& program = configuration.rules().program();
  return error(
      Code::E_FORMAT_VERSION,
      UserMessage(
          "the chain requires rules {}, but this binary supports only up to rules {}; install {}", number,
          book_.newest().number(),
          (program.empty() ? "a newer version of circula" : UserMessage("circula {} or newer", program))));
}

Result<void> Ledger::check_consistency() const {
  auto indexed = index_.height();
  if (!indexed) return indexed.error();
  const Position& here = position();
  if (!*indexed || **indexed < here.height) {
    return error(Code::E_STORAGE_CORRUPT, "index/ is behind state/");
  }
  auto row = index_.block(here.height);
  if (!row) return row.error();
  if (!*row || (*row)->block_hash() != here.block_hash.text() ||
      (*row)->state_root() != state_root().text() || (*row)->root_after() != here.log.root().text()) {
    return error(Code::E_STORAGE_CORRUPT, "state/ does not match the root hashes of its block");
  }
  if (rules_->has(Feature::kBlinding) != state_->secret().has_value())
    return error(Code::E_STORAGE_CORRUPT,
                 "the node secret in state/ is missing, or is present before the rules require it");
  auto first = index_.block(0);
  if (!first) return first.error();
  if (!*first || (*first)->block_hash() != genesis_.chain_id().text()) {
    return error(Code::E_CHAIN, "state/ and index/ belong to another chain");
  }
  return {};
}

Result<void> Ledger::execute_genesis() try {
  BlockState block_state(*state_);
  const ChainContext chain{.rules = *rules_,
                           .chain_id = genesis_.chain_id(),
                           .parameters = genesis_.message().parameters(),
                           .genesis = genesis_.message(),
                           .codes = CodeBook(rules_->number())};
  const std::uint64_t time_ms = genesis_.message().time_ms();
  // Anybody knows that, and what genesis does. The first records make a secret of it.
  if (rules_->has(Feature::kBlinding)) block_state.changes().secret = NodeSecret(genesis_.chain_id());
  BlockRun run(block_state, chain, {}, 0, time_ms);
  run.genesis(genesis_);
  const auto root = state_->apply(block_state.changes());
  if (!root) return root.error();
  BlockEntry sealed;
  sealed.entries = 1;
  sealed.block_hash = genesis_.chain_id();
  sealed.state_root = *root;
  sealed.state_keys = state_->tree().size();
  sealed.time_ms = time_ms;
  sealed.rules = rules_->number();
  if (rules_->has(Feature::kBlinding)) sealed.secret_hash = block_state.secret().hash();
  run.seal(sealed);

  const Position next{0, 0, time_ms, genesis_.chain_id(), run.log()};
  proto::IndexedBlock row;
  row.set_size_after(run.log().size());
  row.set_root_after(std::string(run.log().root().text()));
  row.set_block_hash(std::string(genesis_.chain_id().text()));
  row.set_time_ms(time_ms);
  row.set_state_root(std::string(root->text()));
  run.rows().add_block(0, row);
  publish(run.rows().rows(), block_state.changes(), next);
  return {};
} catch (const StorageFault& fault) {
  return fault.error;
}

Result<Members> Ledger::members() const try {
  BlockState state(*state_);
  return members_in(state, genesis_, position().time_ms);
} catch (const StorageFault& fault) {
  return fault.error;
}

Result<ExecutedBlock> Ledger::execute(const Block& block, Stopwatch stopwatch) try {
  const BlockHeader& header = block.frame.header;
  const Position before = position();
  current_entry_ = {before.log.size()};
  if (header.height != before.height + 1 || header.parent != before.block_hash) {
    return error(Code::E_STATE,
                 UserMessage("block {} does not follow block {}", header.height, before.height));
  }
  Result<proto::Configuration> configuration = proto::Configuration();
  const Rules* rules = rules_;
  if (!block.frame.configuration.empty()) {
    configuration = parse_canonical<proto::Configuration>(block.frame.configuration);
    if (!configuration) return configuration.error();
    auto found = find_rules(*configuration);
    if (!found) return found.error();
    rules = *found;
  }
  BlockState block_state(*state_);
  auto chain = read_chain_context(block_state, genesis_, *rules);
  if (!chain) return chain.error();
  chain->time_ms = header.time_ms;
  if (rules->has(Feature::kBlinding)) {
    auto secret = state_->secret() ? Result<NodeSecret>(*state_->secret()) : state_->first_secret();
    if (!secret) return secret.error();
    block_state.changes().secret = *secret;
  }
  CIRCULA_TRY(const auto upgrade, pending_upgrade_in(block_state, rules->number(), genesis_, before.time_ms));
  const bool upgrade_expires =
      upgrade && !is_upgrade_pending(*upgrade, rules->number(), genesis_.message(), header.time_ms);
  BlockRun run(block_state, *chain, before.log, header.height, header.time_ms);

  CIRCULA_TRY(const auto due, take_deadlines(*state_, block_state, *rules_, *rules, header.time_ms));
  // What consensus has done comes before what may change on top of it.
  if (!block.frame.configuration.empty()) run.configured(*configuration);
  // Under the previous block's rules, the chain may merely have been idle.
  if (const auto gap_ms = outage_gap_ms(*chain); gap_ms && rules_->has(Feature::kOutageGrace) &&
                                                 header.height > 1 &&
                                                 header.time_ms - before.time_ms >= *gap_ms) {
    run.outage_since(before.time_ms);
    CIRCULA_TRY(chain->outage, read_config<proto::Outage>(block_state, "outage"));
  }
  for (const DueRow& row : due) {
    current_entry_ = {.log_index = run.log().size(), .deadline = row};
    run.due(row);
  }
  CostMeter meter(run.rows().rows(), stopwatch);
  std::vector<BodyCost> costs;
  for (std::uint32_t number = 0; number < block.bodies.size(); ++number) {
    const Envelope& body = *block.bodies[number];
    for (std::size_t position = 0; position < body.records().size(); ++position) {
      current_entry_ = {run.log().size(), body.records()[position].id};
      run.record(body, position, number);
    }
    costs.push_back(meter.lap(body));
  }
  current_entry_ = {run.log().size()};

  const auto root = state_->apply(block_state.changes());
  if (!root) return root.error();
  BlockEntry sealed;
  sealed.height = header.height;
  sealed.first = before.log.size();
  sealed.entries = static_cast<std::uint32_t>(run.log().size() - before.log.size());
  sealed.block_hash = block.frame.hash;
  sealed.state_root = *root;
  sealed.state_keys = state_->tree().size();
  sealed.time_ms = header.time_ms;
  sealed.term = static_cast<std::uint32_t>(header.term);
  sealed.proposer = header.proposer;
  sealed.rules = rules->number();
  if (rules->has(Feature::kBlinding)) sealed.secret_hash = block_state.secret().hash();
  run.seal(sealed);

  ExecutedBlock executed{
      header.height, before.log.size(),   header.time_ms, run.log().size(),  run.log().root(),
      *root,         run.take_outcomes(), std::nullopt,   run.take_faults(), std::move(costs)};
  const auto& changed = block_state.changes().subjects;
  if (upgrade_expires || changed.contains(config_key("voters/next")) ||
      changed.contains(config_key("upgrade"))) {
    CIRCULA_TRY(auto members, members_in(block_state, genesis_, header.time_ms));
    executed.members = std::move(members);
  }
  std::span<const RecordOutcome> outcomes(executed.outcomes);
  std::set<Digest> indexed;  // a block can repeat an envelope with other signatures
  for (std::uint32_t number = 0; number < block.bodies.size(); ++number) {
    const Envelope& body = *block.bodies[number];
    index_envelope(run.rows(), index_, body, header.height, number, outcomes.first(body.records().size()),
                   !indexed.insert(body.id()).second);
    outcomes = outcomes.subspan(body.records().size());
  }
  proto::IndexedBlock row;
  row.set_first(executed.first);
  row.set_size_after(executed.log_size);
  row.set_root_after(std::string(executed.log_root.text()));
  row.set_block_hash(std::string(block.frame.hash.text()));
  row.set_time_ms(header.time_ms);
  row.set_state_root(std::string(root->text()));
  run.rows().add_block(header.height, row);

  publish(run.rows().rows(), block_state.changes(),
          Position{header.height, header.term, header.time_ms, block.frame.hash, run.log()});
  rules_ = rules;
  if (changed.contains(config_key("parameters"))) {
    CIRCULA_TRY(chain->parameters, read_config<proto::Parameters>(block_state, "parameters"));
  }
  outage_gap_ms_ = outage_gap_ms(*chain);
  return executed;
} catch (const StorageFault& fault) {
  return fault.error;
}

Result<std::optional<std::uint64_t>> Ledger::next_block_ms() const {
  CIRCULA_TRY(const auto due_ms, next_due_ms());
  if (!outage_gap_ms_) return due_ms;
  // A third of the gap leaves time for an election.
  return std::optional(
      std::min<std::uint64_t>(due_ms.value_or(UINT64_MAX), position().time_ms + *outage_gap_ms_ / 3));
}

void Ledger::publish(const WriteBatch& rows, const StateChanges& changes, const Position& position) {
  const std::lock_guard lock(publish_mutex_);
  overwritten_.note(changes);
  index_.publish(rows);
  state_->publish(changes, position);
  for (SubjectPage& page : open_pages_) page.note(changes);
}

Result<std::optional<Subject>> Ledger::subject(const SubjectKey& key) const {
  // The caller may have found the key in index/ a moment before its block reaches state/.
  std::shared_lock(publish_mutex_).unlock();
  return state_->subject(key);
}

SubjectReader Ledger::reader() const {
  const std::shared_lock lock(publish_mutex_);
  return reader_since(overwritten_.from_now());
}

SubjectReader Ledger::reader_since(Overwritten::Since since) const {
  return [this, since = std::move(since)](const SubjectKey& key) -> Result<std::optional<Subject>> {
    // In this order: if the state has a newer value, its block has noted the older one by now.
    auto newest = state_->subject(key);
    const std::shared_lock lock(publish_mutex_);
    const auto older = Overwritten::find(since, key);
    if (!older) return newest;
    return *older ? std::optional(**older) : std::nullopt;
  };
}

Result<Subjects> Ledger::subjects(std::string_view prefix, std::string_view after, std::size_t limit) const {
  std::unique_lock lock(publish_mutex_);
  const auto page = open_pages_.emplace(open_pages_.end(), prefix, after, limit);
  lock.unlock();
  const auto read = page->read(index_, *state_);
  std::list<SubjectPage> closed;
  lock.lock();
  closed.splice(closed.end(), open_pages_, page);
  lock.unlock();
  if (!read) return read.error();
  return page->take();
}

Result<void> Ledger::flush() {
  if (auto aside = set_aside(); !aside) return aside;
  return write_aside();
}

Result<void> Ledger::set_aside() {
  if (auto earlier = write_aside(); !earlier) return earlier;
  const std::lock_guard lock(aside_mutex_);
  index_.set_aside();
  state_->set_aside();
  return {};
}

Result<void> Ledger::write_aside() {
  const std::lock_guard lock(aside_mutex_);
  if (auto written = index_.write_aside(); !written) return written;
  return state_->write_aside();
}

Result<std::vector<DryRun>> Ledger::dry_run(std::span<const SignedRecord> records, std::uint64_t time_ms,
                                            const std::function<bool(const DryRun&)>& goes_on, bool explains,
                                            const MonthlyContracts& monthly) const try {
  std::shared_lock lock(publish_mutex_);
  const Position from = position();
  BlockState block_state(reader_since(overwritten_.from_now()), state_.get());
  lock.unlock();
  CIRCULA_TRY(const auto chain,
              read_current_context(block_state, genesis_, book_, std::max(time_ms, from.time_ms)));
  block_state.changes().secret = NodeSecret();  // so that nobody foresees what the true one will give
  BlockRun run(block_state, chain, from.log, from.height + 1, chain.time_ms);
  std::vector<DryRun> results;
  for (const SignedRecord& record : records) {
    results.push_back(run.dry_record(record, explains ? &index_ : nullptr, monthly));
    if (goes_on && !goes_on(results.back())) break;
  }
  if (explains) drop_taken_steps(block_state, chain, results);
  return results;
} catch (const StorageFault& fault) {
  return fault.error;
}

Result<bool> Ledger::is_listed(const Envelope& envelope) const {
  const std::uint64_t time_ms = state_->time_ms();
  const bool may_be = std::ranges::any_of(envelope.records(), [&](const SignedRecord& record) {
    const std::uint64_t expires_at_ms = record.fields.expires_at_ms();
    return expires_at_ms <= time_ms || state_->may_be_spent({expiry_hour(expires_at_ms), record.id});
  });
  if (!may_be) return false;
  const auto row = index_.envelope(envelope.id());
  if (!row) return row.error();
  return row->has_value();
}

Result<bool> Ledger::is_spent(const Envelope& envelope, std::uint64_t time_ms) const {
  bool any = false;
  for (const SignedRecord& record : envelope.records()) {
    auto spent = state_->is_spent({expiry_hour(record.fields.expires_at_ms()), record.id});
    if (!spent) return spent;
    if (!*spent && record.fields.expires_at_ms() > time_ms) return false;
    any = any || *spent;
  }
  return any;
}

Result<StateAnswer> Ledger::prove(const SubjectKey& key) const {
  auto subject = state_->subject(key);
  if (!subject) return subject.error();
  auto proof = state_->prove(key);
  if (!proof) return proof.error();
  StateAnswer answer{position().height, key, std::nullopt, std::move(*proof)};
  if (*subject) answer.value = (*subject)->value();
  return answer;
}

}  // namespace circula::ledger
