// What a record family brings: its record types, effects and due rules, each a row with its message and its
// function. Rules are families with what else decides an outcome, under a number; a RuleBook has all that this
// program knows (families.h). Consensus, storage and the interfaces work from their rows.
//
// Invariant: a block executes by the rules that its configuration names, for ever. So released rules never
// change: another outcome is another number.
#pragma once

#include <google/protobuf/message.h>

#include <cstdint>
#include <set>
#include <span>
#include <string_view>

#include "ledger/state/execution.h"
#include "ledger/values/feature.h"

namespace circula::ledger {

// The thresholds that an approval policy can set for a record type.
enum Thresholds : std::uint8_t { kByAmount = 1, kByGrade = 2, kByAmountOrGrade = kByAmount | kByGrade };

struct RecordType {
  std::uint16_t number;  // as listed in docs/reference/records/README.md
  std::uint16_t version;
  std::string_view name;  // "RIGHTS"
  const google::protobuf::Descriptor* (*body)();
  // The body is canonical. The rule checks references, state and business, in this order, then changes.
  Result<void> (*execute)(Execution&, ByteView body);
  // Whether a suspended organisation signs this too, since it only keeps what it has; null: never.
  bool (*defends)(ByteView body) = nullptr;
  std::optional<Feature> defends_since = {};  // empty: under all rules
  Thresholds thresholds = {};                 // those of version 1 apply to all versions

  [[nodiscard]] constexpr RecordType with(Thresholds allowed) const {
    RecordType row = *this;
    row.thresholds = allowed;
    return row;
  }
};

struct EffectType {
  std::uint16_t number;  // 100 x record type + n; 1 to 99 for the ledger's own
  std::string_view name;
  const google::protobuf::Descriptor* (*fields)();
};

// What a record puts at stake by changing a subject. Approval policies and suspensions at an exchange depend on it.
struct SubjectStake {
  std::string title = {};  // 16 bytes, or empty
  std::string currency = {};
  std::int64_t amount_minor = 0;
  std::string exchange = {};  // at which the business is done
  std::uint32_t grade = 0;    // of data that has no title
};
// Runs after the record's rule has changed the subject. Every kind must name one, so none can be forgotten.
using StakeRule = SubjectStake(Execution&, const SubjectKey&);
[[nodiscard]] SubjectStake nothing_at_stake(Execution& execution, const SubjectKey& key);
// For a subject whose key starts with the id of a title.
[[nodiscard]] SubjectStake title_at_stake(Execution& execution, const SubjectKey& key);

// The message that a kind of subject's fields are.
struct SubjectFields {
  SubjectKind kind;
  std::string_view key_prefix;  // the whole key, or its beginning, when a kind has several messages (config)
  const google::protobuf::Descriptor* (*fields)();
  StakeRule* stake;
  unsigned parts = 0;  // after the kind, when they tell several messages apart (agreement, event); 0: any
};

// When something is due for a subject, in milliseconds of ledger time: a function of its fields alone, so
// that nobody schedules anything, and who has the subjects has the due work, too.
using DueTimes = std::set<std::uint64_t>;
struct DueTime {
  const google::protobuf::Descriptor* (*fields)();  // of which subjects
  // Also returns the owner of the deadlines, or an empty string.
  std::pair<DueTimes, std::string> (*of)(const std::string& fields, const google::protobuf::Message* parsed);
};

// What no record brings about, but ledger time alone. It has no outcome: it finds the subject as it is.
struct DueRule {
  std::uint16_t number;
  std::string_view name;
  void (*execute)(Execution&, const SubjectKey& subject);  // null: the ledger writes such entries itself
  std::span<const DueTime> times = {};
  // Runs in place of a faulting `execute`, which is never retried, if members would otherwise be stuck.
  void (*after_fault)(Execution&, const SubjectKey& subject) = nullptr;
};

class TaskList;  // task.h

struct Family {
  std::string_view name;
  std::span<const RecordType> records;
  std::span<const EffectType> effects;
  std::span<const SubjectFields> subjects;
  std::span<const DueRule> due_rules;
  std::span<const Guard> guards = {};
  // Adds the pending actions on the list's subject. Not part of consensus.
  void (*tasks)(TaskList&) = nullptr;
};

// What keeps a block's work within bounds.
struct Limits {
  std::size_t due_rows_per_block = kDueRowsPerBlockMax;
  std::size_t subjects_per_entry = kSubjectsPerEntryMax;
  std::uint64_t early_tolerance_ms = kEarlyToleranceMs;
  // What records of one block change together: a small record can write to hundreds of accounts, and every
  // node holds a block's changes in memory. Beyond this only those succeed that change little (E_LIMIT).
  std::size_t effect_bytes_per_block = std::size_t{32} << 20;
  std::size_t little_effect_bytes = std::size_t{4} << 10;
  // From rules 4, a member gets this much even in a full block, from a reserve as large as the block's limit.
  std::size_t due_rows_per_member = 0;
  std::size_t effect_bytes_per_member = 0;
};

// What a chain's records, effects, subjects and deadlines are.
class Rules {
 public:
  constexpr Rules(std::uint16_t number, std::span<const Family* const> families, Limits limits = {})
      : number_(number), families_(families), limits_(limits) {}

  [[nodiscard]] constexpr std::uint16_t number() const { return number_; }
  [[nodiscard]] constexpr const Limits& limits() const { return limits_; }
  [[nodiscard]] constexpr bool has(Feature feature) const { return has_feature(number_, feature); }
  [[nodiscard]] constexpr std::span<const Family* const> families() const { return families_; }
  [[nodiscard]] const RecordType* find_record_type(std::uint32_t number, std::uint32_t version) const;
  [[nodiscard]] const EffectType* find_effect_type(std::uint16_t number) const;
  [[nodiscard]] const SubjectFields* find_subject_fields(std::string_view key) const;
  [[nodiscard]] const SubjectFields* find_subject_fields(const google::protobuf::Descriptor& fields) const;
  // Whether any of its subjects is of this kind.
  [[nodiscard]] bool has_subjects(SubjectKind kind) const;
  [[nodiscard]] const DueRule* find_due_rule(std::uint16_t number) const;
  // What is due for a subject with these fields. Who has them as a message too saves the time to read them.
  [[nodiscard]] std::set<DueRow> due_rows(const SubjectKey& key, const std::string& fields,
                                          const google::protobuf::Message* parsed = nullptr) const;

 private:
  std::uint16_t number_;
  std::span<const Family* const> families_;
  Limits limits_;
};

// All rules that a program has, from 1 on. The finders are for whoever reads what any of them wrote.
class RuleBook {
 public:
  constexpr explicit RuleBook(std::span<const Rules* const> rules) : rules_(rules) {}

  [[nodiscard]] const Rules* find(std::uint32_t number) const;  // null: a newer program has them
  [[nodiscard]] const Rules& newest() const { return *rules_.back(); }
  [[nodiscard]] const RecordType* find_record_type(std::uint32_t number, std::uint32_t version) const;
  [[nodiscard]] const EffectType* find_effect_type(std::uint16_t number) const;
  [[nodiscard]] const SubjectFields* find_subject_fields(std::string_view key) const;
  [[nodiscard]] const DueRule* find_due_rule(std::uint16_t number) const;

 private:
  std::span<const Rules* const> rules_;
};

// A row for a rule that takes its typed body.
template <class Body, Result<void> (*rule)(Execution&, const Body&)>
constexpr RecordType record_type(std::uint16_t number, std::uint16_t version, std::string_view name) {
  return {number, version, name, &Body::descriptor, [](Execution& execution, ByteView bytes) -> Result<void> {
            Body body;
            if (!body.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
              return error(Code::E_FORMAT, "cannot parse the record's body", "body");
            }
            return rule(execution, body);
          }};
}
// The same, with bodies that a suspended organisation signs, too.
template <class Body, Result<void> (*rule)(Execution&, const Body&), bool (*defends)(const Body&)>
constexpr RecordType record_type(std::uint16_t number, std::uint16_t version, std::string_view name,
                                 std::optional<Feature> defends_since = {}) {
  RecordType row = record_type<Body, rule>(number, version, name);
  row.defends_since = defends_since;
  row.defends = [](ByteView bytes) {
    Body body;
    return body.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) && defends(body);
  };
  return row;
}
template <class Fields>
constexpr EffectType effect_type(std::uint16_t number, std::string_view name) {
  return {number, name, &Fields::descriptor};
}
template <class Fields>
constexpr SubjectFields subject_fields(SubjectKind kind, std::string_view key_prefix, StakeRule& stake,
                                       unsigned parts = 0) {
  return {kind, key_prefix, &Fields::descriptor, &stake, parts};
}

// Name an `owner` if a member can create such deadlines in bulk (due_queue.h). It must never change for a subject.
template <class Fields, DueTimes (*times)(const Fields&), auto owner = nullptr>
constexpr DueTime due_time() {
  return {&Fields::descriptor, [](const std::string& bytes, const google::protobuf::Message* message) {
            const auto* known = dynamic_cast<const Fields*>(message);
            Fields fields;
            if (known == nullptr) {
              const bool parsed = fields.ParseFromString(bytes);
              assume(parsed, "a subject's fields are written by rules only");
              known = &fields;
            }
            std::pair<DueTimes, std::string> due{times(*known), {}};
            if constexpr (!std::is_null_pointer_v<decltype(owner)>) due.second = std::invoke(owner, known);
            return due;
          }};
}

}  // namespace circula::ledger
