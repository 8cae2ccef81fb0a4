#include "tests/fuzz/execution/fuzz_case.h"

#include <boost/json.hpp>
#include <cstdio>

#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "ledger/members/identity.pb.h"
#include "ledger/message_view.h"
#include "ledger/values/calendar.h"
#include "tests/fuzz/execution/fork_chain.h"
#include "tests/fuzz/execution/mutator.h"
#include "tests/search/fault_watch.h"
#include "tests/search/record_operations.h"
#include "tests/search/unsigned_envelope.h"

namespace circula::ledger::testing {
namespace {

constexpr int kDeadlineBlocksMax = 12;
constexpr std::uint64_t kHorizonMs = 50ULL * 365 * 86'400'000;

// Multiplies every amount, so that the amounts of related records still agree.
void scale_amounts(proto::Record& record, std::int64_t factor) {
  const auto body = parse_body(record);
  if (!body) return;
  for (const BodyField& field : fields_of(*body)) {
    if (field.is_amount() && field.number() > 0)
      field.set_number(field.number() > kAmountMax / factor ? kAmountMax : field.number() * factor);
  }
  record.set_body(canonical_text(*body));
}

class FuzzCase {
 public:
  FuzzCase(const Samples& samples, const Sample& first, Draw& draw, FuzzCounts& counts, bool prints)
      : first_(first),
        original_(samples.chains[first.chain]),
        draw_(draw),
        counts_(counts),
        prints_(prints),
        scale_(draw.one_in(4) ? kAmountMax / (draw.one_in(2) ? 1'000'000 : draw.between(1, 20) * 5'000'000)
                              : 1),
        following_max_(draw.one_in(2) ? draw.between(1, 3) : 40),
        merges_(draw.one_in(4)),
        fork_block_(scale_ == 1 && !merges_ ? first.block : 0),
        chain_(original_, fork_block_),
        mutator_(draw, samples, chain_.inventory()) {}

  void run() {
    if (merges_) merge_organisations();
    for (std::size_t at = fork_block_; at < original_.blocks.size() && following_ < following_max_; ++at)
      follow(*original_.blocks[at]);
    for (int count = 0; count < kDeadlineBlocksMax; ++count) {
      if (count < 3) transplant_records();
      close_block();
      chain_.configure();
      if (count < 2 || draw_.one_in(4)) query();
      if (!advance_to_deadline()) break;
    }
    close_block();
  }

 private:
  enum class Change : std::uint8_t { kNone, kHeader, kBody };
  struct Added {
    proto::Record record;
    Change change;
  };

  // One of the chain's signers takes over the roles of another, so that a rule meets the same subjects twice.
  void merge_organisations() {
    std::vector<const proto::GenesisOrganisation*> signers;
    std::set<std::string> keys;
    for (const BlockPtr& block : original_.blocks) {
      for (const EnvelopePtr& body : block->bodies) {
        for (const PublicKey& key : body->keys()) keys.emplace(key.text());
      }
    }
    for (const auto& organisation : original_.genesis.message().organisations()) {
      if (std::ranges::any_of(organisation.keys(),
                              [&](const auto& key) { return keys.contains(key.public_key()); }))
        signers.push_back(&organisation);
    }
    if (signers.empty()) return;
    const auto &from = *draw_.of(signers), &to = *draw_.of(signers);
    if (&from == &to || from.oid().size() != to.oid().size()) return;
    renamed_[from.oid()] = to.oid();
    for (const proto::GenesisKey& key : from.keys()) {
      const auto same = std::ranges::find(to.keys(), key.usage(), &proto::GenesisKey::usage);
      if (same != to.keys().end()) renamed_[key.public_key()] = same->public_key();
    }
  }

  void follow(const Block& block) {
    if (!block.frame.configuration.empty()) close_block();
    chain_.advance_to(block.frame.header.time_ms + delay_ms_);
    if (!block.frame.configuration.empty()) return chain_.configure(&block.frame);
    for (const EnvelopePtr& body : block.bodies) {
      for (const SignedRecord& record : body->records()) {
        if (following_ < following_max_) follow(record);
      }
    }
    // Otherwise, these records share the next block, and run after its deadlines.
    if (following_ == 0 || !draw_.one_in(5)) close_block();
    if (following_ > 0 && draw_.one_in(12) && advance_to_deadline())
      delay_ms_ = chain_.time_ms() - block.frame.header.time_ms;
  }

  void follow(const SignedRecord& original) {
    const bool is_first = &original == first_.record;
    if (following_ > 0 || is_first) ++following_;
    if (following_ > 0 && draw_.one_in(8)) transplant_records();
    proto::Record record = adapted(original.fields);
    // Earlier changes may have made other members responsible.
    if (!renamed_.empty() && chain_.open_records() <= 2) (void)sign_and_try(record);
    if (following_ > 1 && draw_.one_in(24)) return postponed_.push_back(record);
    const bool mutates = is_first || (following_ > 0 && draw_.one_in(6));
    const auto id =
        mutates ? add_mutant(record, is_first ? 48 : 6, Change::kNone) : add(record, Change::kNone);
    if (id && *id != original.id)
      renamed_[std::string(original.id.text().substr(0, ShortId::kSize))] =
          id->text().substr(0, ShortId::kSize);
    if (draw_.one_in(2)) {
      for (const proto::Record& late : std::exchange(postponed_, {})) add(late, Change::kNone);
    }
  }

  // An object has the id of the record that created it, so one changed record changes those that refer to it.
  [[nodiscard]] proto::Record adapted(proto::Record record) const {
    const auto rename = [&](std::string& bytes) {
      for (const auto& [from, to] : renamed_) {
        for (auto at = bytes.find(from); at != std::string::npos; at = bytes.find(from, at + 1))
          bytes.replace(at, to.size(), to);
      }
    };
    for (std::string* field : {record.mutable_body(), record.mutable_delegation(), record.mutable_on_behalf(),
                               record.mutable_author()})
      rename(*field);
    for (std::string& signer : *record.mutable_signers()) rename(signer);
    normalise_signers(record);
    if (!renamed_.empty()) record.clear_expects();
    if (scale_ != 1) scale_amounts(record, scale_);
    record.set_created_at_ms(record.created_at_ms() + delay_ms_);
    record.set_expires_at_ms(record.expires_at_ms() + delay_ms_);
    return record;
  }

  void transplant_records() {
    if (chain_.open_records() > 2) close_block();
    for (int count = 0; count < 12; ++count) {
      proto::Record record = mutator_.transplant(chain_.time_ms());
      if (!sign_and_try(record)) continue;
      draw_.one_in(2) ? add(record, Change::kBody) : add_mutant(record, 4, Change::kBody);
    }
  }

  // Tries this many mutants in dry runs, and adds an accepted one, preferably with a mutated body, or else the record.
  std::optional<Digest> add_mutant(const proto::Record& record, int tries, Change change) {
    if (chain_.open_records() > 2) close_block();
    const bool keeps_operation = !draw_.one_in(6);
    proto::Record chosen = record;
    while (tries-- > 0) {
      proto::Record mutant = draw_.one_in(3) ? chosen : record;
      mutator_.mutate(mutant, chain_.time_ms());
      if (canonical_text(mutant) == canonical_text(record)) continue;
      if (!sign_and_try(mutant)) {
        if (chain_.open_records() == 0 && draw_.one_in(32))
          add(mutant, Change::kNone);  // exercises the rollback
        continue;
      }
      if (keeps_operation && operation_of(mutant) != operation_of(record)) continue;
      if (mutant.body() != record.body() || chosen.body() == record.body()) chosen = std::move(mutant);
    }
    const bool repeats = draw_.one_in(3);
    const bool fills = repeats && draw_.one_in(2) && stretch_field(chosen, Extreme::kAmount);
    while (!fills && draw_.one_in(3)) stretch_field(chosen, std::nullopt);
    if (canonical_text(chosen) != canonical_text(record))
      change = std::max(change, chosen.body() == record.body() ? Change::kHeader : Change::kBody);
    if (repeats) return add_repeated(chosen, change, fills || draw_.one_in(16) ? kRepetitionsMax : 70);
    return add(chosen, change);
  }

  bool stretch_field(proto::Record& record, std::optional<Extreme> only) {
    const auto accepts = [&, trial = record](const std::string& body) mutable {
      trial.set_body(body);
      return sign_and_try(trial);
    };
    const auto kind = stretch(record, draw_, chain_.inventory(), accepts, only);
    if (kind && sign_and_try(record)) ++counts_.stretched[*kind];
    return kind.has_value();
  }

  std::optional<Digest> add_repeated(const proto::Record& record, Change change, int most) {
    close_block();
    const std::vector<proto::Record> records =
        repeat_to_limit(chain_.ledger(), record, chain_.time_ms(), most);
    const auto id = add(record, change);
    if (records.empty()) return id;
    ++counts_.repeated_to_limit;
    // Sometimes leaves room for one more.
    const std::size_t count = records.size() - static_cast<std::size_t>(draw_.below(2));
    for (std::size_t at = 1; at < count; ++at) add(records[at], Change::kNone);
    close_block();
    return id;
  }

  // Whether the rules accept the record, after adding any signers that they ask for.
  bool sign_and_try(proto::Record& record) {
    for (int round = 0; round < 2; ++round) {
      ++counts_.dry_runs;
      const auto run = chain_.dry_run(record);
      if (!run || run->error.code != Code::E_OK) return false;
      const std::vector<Requirement> missing = missing_signatures(*run);
      if (missing.empty()) return true;
      for (const Requirement& required : missing) add_signers(record, required);
      normalise_signers(record);
    }
    return false;
  }

  void add_signers(proto::Record& record, const Requirement& required) {
    const auto& keys = chain_.inventory().names("key");
    while (keys_.size() < keys.size()) {
      const auto subject =
          chain_.ledger().subject(key_key(PublicKey::from(crypto::as_bytes(keys[keys_.size()]))));
      keys_.emplace_back().ParseFromString(subject.value().value().fields);
    }
    for (std::size_t at = 0, added = 0; at < keys.size() && added < required.count; ++at) {
      if (keys_[at].oid() != required.oid || (usage(keys_[at].usage()) & required.usages) == 0) continue;
      record.add_signers(keys[at]);
      ++added;
    }
  }

  std::optional<Digest> add(const proto::Record& record, Change change) {
    const auto id = chain_.add(record);
    if (id) added_.try_emplace(*id, Added{record, change});
    return id;
  }

  void close_block() {
    if (chain_.open_records() == 0 && chain_.time_ms() == chain_.ledger().time_ms()) return;
    if (prints_) fmt::print("Block at {}\n", format_time_ms(chain_.time_ms()));
    const ExecutedBlock block = chain_.close_block();
    counts_.records += block.outcomes.size();
    counts_.deadlines += block.log_size - block.first - block.outcomes.size() - 1;
    for (const RecordOutcome& outcome : block.outcomes) {
      const auto& [record, change] = added_.at(outcome.record_id);
      if (prints_) print(record, outcome);
      if (change == Change::kNone || outcome.error.code != Code::E_OK) continue;
      const std::string operation = operation_of(record);
      ++counts_.succeeded[operation];
      if (change == Change::kBody) ++counts_.with_other_body[operation];
    }
    added_.clear();
  }

  static void print(const proto::Record& record, const RecordOutcome& outcome) {
    fmt::print(
        "  {} {} {}\n", crypto::to_hex(outcome.record_id.view().first(ShortId::kSize)),
        name(outcome.error.code),
        boost::json::serialize(body_view(record.type(), record.version(), crypto::as_bytes(record.body()))));
    (void)std::fflush(stdout);
  }

  // To the next deadline, or just before or well after it.
  bool advance_to_deadline() {
    const auto due_ms = chain_.ledger().next_due_ms().value();
    if (!due_ms || *due_ms > original_.genesis.message().time_ms() + kHorizonMs) return false;
    const auto late_ms = draw_.one_in(2) ? 0 : draw_.one_in(3) ? -1 : draw_.below(kScriptedJumpMaxMs);
    chain_.advance_to(*due_ms + static_cast<std::uint64_t>(late_ms));
    return true;
  }

  // Sometimes at a later time, as on a node whose deadlines are not processed yet.
  void query() {
    const auto ahead_ms =
        static_cast<std::uint64_t>(draw_.one_in(2) ? 0 : draw_.below(10 * kScriptedJumpMaxMs));
    run_queries(chain_.ledger(), chain_.inventory().subjects(), chain_.time_ms() + ahead_ms,
                draw_.of(chain_.inventory().names("org")));
  }

  const Sample& first_;
  const SampleChain& original_;
  Draw& draw_;
  FuzzCounts& counts_;
  const bool prints_;
  const std::int64_t scale_;          // of all amounts since genesis
  const std::int64_t following_max_;  // a short continuation leaves more objects to their deadlines
  const bool merges_;                 // two organisations since genesis
  const std::size_t fork_block_;
  ForkChain chain_;
  Mutator mutator_;
  int following_ = 0;                           // original records so far, from the first mutated one on
  std::uint64_t delay_ms_ = 0;                  // behind the original chain
  std::map<std::string, std::string> renamed_;  // ids, oids and keys
  std::vector<proto::Record> postponed_;
  std::map<Digest, Added> added_;      // the open block
  std::vector<proto::KeyState> keys_;  // in the inventory's order
};

}  // namespace

const std::string& operation_for_seed(std::uint64_t seed) {
  const auto& operations = record_operations();
  return std::next(operations.begin(), static_cast<std::ptrdiff_t>(seed % operations.size()))->first;
}

void run_fuzz_case(const Samples& samples, std::uint64_t seed, FuzzCounts& counts, bool prints) {
  Draw draw(seed);
  const std::string& operation = operation_for_seed(seed);
  // A rejected record is often next to a limit.
  const auto& source =
      draw.one_in(5) && samples.rejected.contains(operation) ? samples.rejected : samples.accepted;
  if (!source.contains(operation)) return;
  const Sample& first = draw.of(source.at(operation));
  if (prints) fmt::print("{} in block {} of chain {}\n", operation, first.block + 1, first.chain + 1);
  FuzzCase(samples, first, draw, counts, prints).run();
}

}  // namespace circula::ledger::testing
