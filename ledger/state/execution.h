// What a rule sees while one entry executes: the state, the signers, ledger time; and the only way in which
// it changes anything.
//
// Invariants
//  1. a rule reads subjects and its context, nothing else; what it changes counts only if it succeeds;
//  2. an entry has at most one effect on a subject, and touches at most kSubjectsPerEntryMax;
//  3. a rule never meets a fault of the storage: StorageFault leaves it, and nothing of the block counts;
//  4. a rule never aborts: a violated assumption throws, and fails its own entry (rule_fault.h).
#pragma once

#include <google/protobuf/message.h>

#include <algorithm>
#include <any>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cassert>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <typeindex>
#include <vector>

#include "crypto/member_signature.h"
#include "ledger/format/decided.pb.h"
#include "ledger/format/genesis.pb.h"
#include "ledger/format/reviewed_state.h"
#include "ledger/format/subject.h"
#include "ledger/state/code_book.h"
#include "ledger/state/guard.h"
#include "ledger/state/state.h"
#include "ledger/values/outcome.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {

// Of all rules so far; who reads what others execute has room for it (registry.h, Limits).
inline constexpr std::size_t kSubjectsPerEntryMax = 2048;
inline constexpr std::size_t kDueRowsPerBlockMax = 1024;
inline constexpr std::uint64_t kEarlyToleranceMs = 300'000;  // created_at_ms may be ahead of ledger time

class Rules;
struct SubjectStake;

// The chain as a block finds it; the same for all its entries, but for keys and policies, which are subjects.
struct ChainContext {
  const Rules& rules;
  Digest chain_id{};
  proto::ChainState chain = {};
  proto::Parameters parameters = {};
  const proto::Genesis& genesis = proto::Genesis::default_instance();
  CodeBook codes = CodeBook(1);
  proto::Stops stops = {};    // of types of records; none before rules 2
  proto::Outage outage = {};  // none before rules 4
  std::uint64_t time_ms = 0;  // of the block, while a due entry has its own time
};

// A read that failed. It is not a std::exception, so that contain() lets it pass.
struct StorageFault {
  Error error;
};

using SubjectReader = std::function<Result<std::optional<Subject>>(const SubjectKey&)>;

// The state with the changes of the block so far. Reading throws StorageFault.
class BlockState {
 public:
  // Subjects that are read once a block and not once a record: the organisations and keys of whoever is busy.
  static constexpr std::size_t kKeptMax = 1024;

  explicit BlockState(State& state) : state_(&state), spent_(&state) {}
  // For running rules outside the execution thread. is_spent() requires `spent`.
  explicit BlockState(SubjectReader read, const State* spent = nullptr)
      : spent_(spent), read_(std::move(read)) {}

  // One that the block has changed is only lent: the next commit() of an entry may change it.
  [[nodiscard]] SubjectPtr subject(const SubjectKey& key);
  [[nodiscard]] bool is_spent(const SpentId& id);
  // Throws StorageFault unless the subject, as it was read, is the one that the state root commits to.
  void verify(const SubjectKey& key, const Subject* read);
  [[nodiscard]] StateChanges& changes() { return changes_; }
  [[nodiscard]] std::any& memo(std::type_index type) { return memos_[type]; }
  // REQUIRES: the rules blind effects, and so changes() had one from the beginning.
  [[nodiscard]] NodeSecret& secret() { return must(changes_.secret); }

 private:
  State* state_ = nullptr;
  const State* spent_ = nullptr;
  StateChanges changes_;
  std::map<std::type_index, std::any> memos_;
  boost::unordered_flat_map<SubjectKey, SubjectPtr, SeededHash> kept_;  // as they were before the block
  SubjectReader read_;                                                  // used if state_ is null
};

// A signature that counts for the record: its key, whose it is and what it may do.
struct Signer {
  PublicKey key{};
  std::string oid;
  proto::KeyUsage usage = proto::KEY_USAGE_UNSPECIFIED;
  crypto::Scheme scheme = crypto::Scheme::kEd25519;
};

// Sets of key usages, for require().
using Usages = unsigned;
[[nodiscard]] constexpr Usages usage(proto::KeyUsage one) { return 1U << static_cast<unsigned>(one); }
inline constexpr Usages kOfficer = usage(proto::KEY_USAGE_OFFICER);
inline constexpr Usages kCdo = usage(proto::KEY_USAGE_CDO);
inline constexpr Usages kFinance = usage(proto::KEY_USAGE_FINANCE);
inline constexpr Usages kExecutive = kOfficer | kCdo;            // who may bind the organisation
inline constexpr Usages kBusiness = kOfficer | kCdo | kFinance;  // who may act in its daily deals

// A signature that a rule asked for; what a dry run and a draft show to people.
struct Requirement {
  std::string oid;
  Usages usages = 0;
  bool met = false;
  unsigned count = 1;  // so many different keys of these usages
};

// A part of the state that one signer of a draft could change after the others have signed.
struct Revision {
  SubjectKey key;
  std::string description = {};  // differs after each such change; empty while there has been none
  std::int64_t changed_s = 0;

  // Includes a further change, unless its time is 0.
  void add(std::int64_t at_s) {
    if (at_s != 0) description += "+" + std::to_string(at_s);
    changed_s = std::max(changed_s, at_s);
  }
};

struct AppliedEffect {
  SubjectKey subject;
  Bytes bytes;            // as subject.h has them
  std::uint64_t seq = 0;  // as in those
};

class Execution {
 public:
  struct Entry {
    std::uint64_t log_index = 0;
    std::uint64_t time_ms = 0;  // ledger time; a due entry's own due time
    Digest record_id{};         // of a record
    std::uint64_t created_at_ms = 0;
    // Collect what signatures are missing instead of failing at the first (dry run).
    bool collects_requirements = false;
  };

  Execution(BlockState& state, const ChainContext& chain, Entry entry)
      : state_(state), chain_(chain), entry_(entry) {}

  [[nodiscard]] const ChainContext& chain() const { return chain_; }
  [[nodiscard]] const Rules& rules() const { return chain_.rules; }
  [[nodiscard]] const proto::Parameters& parameters() const { return chain_.parameters; }
  [[nodiscard]] const CodeBook& codes() const { return chain_.codes; }
  [[nodiscard]] std::uint64_t time_ms() const { return entry_.time_ms; }
  [[nodiscard]] std::int64_t time_s() const { return static_cast<std::int64_t>(entry_.time_ms / 1000); }
  [[nodiscard]] std::uint64_t log_index() const { return entry_.log_index; }
  [[nodiscard]] const Digest& record_id() const { return entry_.record_id; }
  [[nodiscard]] std::uint64_t created_at_ms() const { return entry_.created_at_ms; }
  // False for deadlines and tasks.
  [[nodiscard]] bool has_draft() const { return entry_.created_at_ms != 0; }
  // The only check for outdated drafts: whether the record was created before the revision. Its drafter chooses that
  // time, so this also calls bind().
  [[nodiscard]] bool changed_since_draft(const Revision& revision);
  // From rules 4, adds the revision to the state that a record of several organisations must expect.
  void bind(const Revision& revision);
  // Describes every change of a subject, without revealing a private one.
  [[nodiscard]] Revision revision_of(const SubjectKey& key, std::int64_t changed_s = 0);
  [[nodiscard]] const ReviewedState& reviewed() const { return reviewed_; }
  // The id of the object that this record creates: at most one of a kind.
  [[nodiscard]] ShortId new_id() const {
    return ShortId::from(entry_.record_id.view().first(ShortId::kSize));
  }
  // For numbers that cannot be counted up: only nodes can foresee it, not who merely holds this record.
  // Another one for each purpose. A dry run does not show the one that will be.
  // REQUIRES: Feature::kBlinding.
  [[nodiscard]] Digest unguessable(std::string_view purpose) const {
    return state_.secret().number(purpose, entry_.log_index);
  }
  // The author first. Set once, before the rule.
  void set_signers(std::vector<Signer> signers) { signers_ = std::move(signers); }
  [[nodiscard]] const std::vector<Signer>& signers() const { return signers_; }
  [[nodiscard]] const std::string& author_oid() const { return signers_.at(0).oid; }

  // The subject's fields, or nothing when it does not exist.
  template <class Fields>
  [[nodiscard]] std::optional<Fields> read(const SubjectKey& key) {
    const Subject* subject = find(key);
    if (subject == nullptr) return std::nullopt;
    Fields fields;
    const bool parsed = fields.ParseFromString(subject->fields);
    assume(parsed, "a subject's fields are written by rules only");
    return fields;
  }
  // The fields of a subject that the rule assumes to exist.
  template <class Fields>
  [[nodiscard]] Fields must_read(const SubjectKey& key,
                                 std::source_location where = std::source_location::current()) {
    auto fields = read<Fields>(key);
    if (!fields) [[unlikely]]
      throw_rule_fault(key + " exists", where);
    return *std::move(fields);
  }
  // The fields before this entry; empty ones if it has created the subject.
  template <class Fields>
  [[nodiscard]] Fields read_before(const SubjectKey& key) {
    Fields fields;
    if (const SubjectPtr& before = see(key).before) fields.ParseFromString(before->fields);
    return fields;
  }
  // The subject's fields without parsing; null if it does not exist. Valid until the entry changes the subject.
  [[nodiscard]] const std::string* read_bytes(const SubjectKey& key);
  // A cache that the entries of one block share. It survives a roll-back, so it may hold only what is derived from
  // immutable subjects of earlier entries. On a hit, touch() those subjects, so that the outcome is the same.
  template <class Cache>
  [[nodiscard]] Cache& memo() {
    std::any& cache = state_.memo(typeid(Cache));
    return cache.has_value() ? std::any_cast<Cache&>(cache) : cache.emplace<Cache>();
  }
  // Counts the subject as read, without reading it.
  void touch(SubjectKey key);
  // The object that a body names by its 16 bytes, of the kind that has these fields: E_FORMAT, E_NOT_FOUND.
  template <class Fields>
  [[nodiscard]] Result<Fields> find_object(const std::string& id, const std::string& field) {
    const Result<SubjectKey> key = object_key(*Fields::descriptor(), id, field);
    if (!key) return key.error();
    if (auto fields = read<Fields>(*key)) return *std::move(fields);
    return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", *key), field);
  }
  [[nodiscard]] bool exists(const SubjectKey& key) { return find(key) != nullptr; }
  [[nodiscard]] std::uint64_t version(const SubjectKey& key);
  // Whether an unexpired record has been executed. Not available to guards and tasks.
  [[nodiscard]] bool is_spent(const SpentId& id) { return state_.is_spent(id); }

  // Runs the guards of the action (guard.h), and returns the error of the first veto.
  [[nodiscard]] Result<void> permit(Action action, const Target& target, std::string_view field);
  // The cause of the most recent veto, if its guard gave one.
  [[nodiscard]] const std::optional<VetoCause>& veto_cause() const { return veto_cause_; }

  // One effect on one subject, and the subject's fields after it.
  void change(const SubjectKey& key, std::uint16_t effect_type, const google::protobuf::Message& effect,
              const google::protobuf::Message& fields);

  // The rule of this row has been executed, whatever it found.
  void done(const DueRow& due) { due_[due] = false; }

  // Signatures of the organisation by so many keys of one of the usages must be there; otherwise `code`.
  // Whose is missing is not told to a stranger who names somebody's contract.
  [[nodiscard]] Result<void> require(std::string_view oid, Usages usages, std::string_view field,
                                     Code code = Code::E_POLICY, unsigned count = 1);
  // A signature that counted towards a quorum, which nobody's name stands for alone.
  void note_signed(std::string_view oid, Usages usages);
  [[nodiscard]] bool has_signed(std::string_view oid, Usages usages, unsigned count = 1) const;
  [[nodiscard]] const std::vector<Requirement>& requirements() const { return requirements_; }
  // In a dry run, the signatures that would complete the quorum that was most recently found short.
  [[nodiscard]] bool is_dry_run() const { return entry_.collects_requirements; }
  void set_shortfall(std::vector<Requirement> missing) { shortfall_ = std::move(missing); }
  [[nodiscard]] const std::vector<Requirement>& shortfall() const { return shortfall_; }

  // Whether the entry keeps within its bounds; asked once, after the rule.
  [[nodiscard]] Result<void> within_limits() const;
  // Each subject that a record expects a version of must be one that it read or changed.
  [[nodiscard]] bool touched(const SubjectKey& key) const { return seen_.contains(key); }
  // Every access to a subject, repeated ones included: a measure of work that is the same on all machines.
  [[nodiscard]] std::size_t accesses() const { return accesses_; }
  // Those of the subjects read or changed that only their parties may read.
  [[nodiscard]] std::vector<SubjectKey> touched_of_parties() const;
  [[nodiscard]] const std::vector<AppliedEffect>& effects() const { return effects_; }
  // As declared by the family of a subject that the entry has changed.
  [[nodiscard]] SubjectStake stake_in(const SubjectKey& key);
  // Subtrees of histories that the effects completed and index/ keeps.
  struct HistoryHead {
    SubjectKey subject;
    unsigned level;
    std::uint64_t n;
    Digest hash;
  };
  [[nodiscard]] const std::vector<HistoryHead>& history_heads() const { return history_heads_; }

  // Makes the entry's changes the block's.
  void commit();
  // Forgets what a failed rule did.
  void roll_back();
  // Before a fault becomes an outcome: throws StorageFault if this node's damaged state may have caused it.
  void verify_reads();

 private:
  // A subject that the entry has read or changed.
  struct Seen {
    SubjectPtr before;
    std::optional<Subject> after;  // none: unchanged
    bool is_loaded = false;        // false: only touched
  };
  [[nodiscard]] Seen& see(const SubjectKey& key);
  [[nodiscard]] const Subject* find(const SubjectKey& key);
  [[nodiscard]] Result<SubjectKey> object_key(const google::protobuf::Descriptor& fields,
                                              const std::string& id, const std::string& field) const;
  void follow_due(const std::set<DueRow>& before, const std::set<DueRow>& after);

  BlockState& state_;
  const ChainContext& chain_;
  Entry entry_;
  std::map<SubjectKey, Seen> seen_;
  std::map<DueRow, bool> due_;
  std::vector<AppliedEffect> effects_;
  std::vector<HistoryHead> history_heads_;
  std::vector<Signer> signers_;
  std::vector<Requirement> requirements_;
  std::vector<Requirement> shortfall_;
  std::optional<VetoCause> veto_cause_;
  ReviewedState reviewed_;
  std::size_t accesses_ = 0;
  bool is_party_ = false;  // a signature that a rule asked for is there
};

}  // namespace circula::ledger
