#include "ledger/state/execution.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/state_proof.h"
#include "ledger/format/canonical.h"
#include "ledger/state/registry.h"
#include "ledger/values/calendar.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {
namespace {

std::string name_of(Usages usages) {
  std::string names;
  const std::pair<Usages, std::string_view> table[] = {
      {kOfficer, "officer"},
      {kCdo, "cdo"},
      {kFinance, "finance"},
      {usage(proto::KEY_USAGE_SYSTEM), "system"},
      {usage(proto::KEY_USAGE_AUDIT), "audit"},
  };
  for (const auto& [one, text] : table) {
    if ((usages & one) != 0) names += (names.empty() ? "" : ", ") + std::string(text);
  }
  return names;
}

Result<SubjectPtr> read_shared(const SubjectReader& read, const SubjectKey& key) {
  auto subject = read(key);
  if (!subject) return subject.error();
  return *subject ? std::make_shared<const Subject>(std::move(**subject)) : SubjectPtr();
}

// An exception from a store depends on this node's files, so it must not pass for a fault of the calling rule.
template <class Read>
auto from_storage(const Read& read) {
  try {
    auto value = read();
    if (!value) throw StorageFault{value.error()};
    return std::move(*value);
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception& thrown) {
    throw StorageFault{error(Code::E_STORAGE_CORRUPT, UserMessage("cannot read state/: {}", thrown.what()))};
  }
}

}  // namespace

SubjectPtr BlockState::subject(const SubjectKey& key) {
  if (const auto changed = changes_.subjects.find(key); changed != changes_.subjects.end())
    return {SubjectPtr(), &changed->second};
  if (const auto kept = kept_.find(key); kept != kept_.end()) return kept->second;
  SubjectPtr stored =
      from_storage([&] { return state_ != nullptr ? state_->find(key) : read_shared(read_, key); });
  // Every record looks up its signers' policies, which rarely exist. Other absent subjects are rarely read twice.
  if ((stored || key.starts_with("policy/")) && kept_.size() < kKeptMax) kept_.emplace(key, stored);
  return stored;
}

bool BlockState::is_spent(const SpentId& id) {
  if (changes_.spent.contains(id)) return true;
  const State& state = must(spent_);
  return from_storage([&] { return state.is_spent(id); });
}

void BlockState::verify(const SubjectKey& key, const Subject* read) {
  if (state_ == nullptr || changes_.subjects.contains(key)) return;
  const std::optional<crypto::StateProof> proof =
      from_storage([&]() -> Result<std::optional<crypto::StateProof>> {
        auto proven = state_->prove(key);
        if (proven) return std::optional(std::move(*proven));
        if (proven.error().code == Code::E_STATE) return std::nullopt;
        return proven.error();
      });
  // An audit's tree cannot prove. A fault that its damaged store causes shows as a differing root.
  if (!proof) return;
  const Digest& root = state_->tree().root();
  const auto matches = read != nullptr ? crypto::verify_member(root, key, read->value(), *proof)
                                       : crypto::verify_absent(root, key, *proof);
  if (!matches)
    throw StorageFault{error(Code::E_STORAGE_CORRUPT, UserMessage("{} does not match the state root", key))};
}

Execution::Seen& Execution::see(const SubjectKey& key) {
  ++accesses_;
  Seen& seen = seen_[key];
  if (!seen.is_loaded) seen.before = state_.subject(key);
  seen.is_loaded = true;
  return seen;
}

void Execution::touch(SubjectKey key) {
  ++accesses_;
  seen_.try_emplace(std::move(key));
}

const std::string* Execution::read_bytes(const SubjectKey& key) {
  const Subject* subject = find(key);
  return subject != nullptr ? &subject->fields : nullptr;
}

const Subject* Execution::find(const SubjectKey& key) {
  // Bodies name organisations and certificates by text of any length; no such subject is ever written.
  if (key.size() > kSubjectKeyBytesMax) return nullptr;
  const Seen& seen = see(key);
  return seen.after ? &*seen.after : seen.before.get();
}

Result<SubjectKey> Execution::object_key(const google::protobuf::Descriptor& fields, const std::string& id,
                                         const std::string& field) const {
  const std::string name(row_of(must(chain_.rules.find_subject_fields(fields)).kind).prefix);
  if (id.size() == ShortId::kSize) return key_parts::join(name, short_id(id));
  return error(Code::E_FORMAT, UserMessage("the {} id must be 16 bytes", name), field);
}

std::uint64_t Execution::version(const SubjectKey& key) {
  const Subject* subject = find(key);
  return subject == nullptr ? 0 : subject->count();
}

bool Execution::changed_since_draft(const Revision& revision) {
  bind(revision);
  return ledger_ms(revision.changed_s) > entry_.created_at_ms;
}

void Execution::bind(const Revision& revision) {
  if (rules().has(Feature::kReviewedState) && !revision.description.empty())
    reviewed_[revision.key] = revision.description;
}

Revision Execution::revision_of(const SubjectKey& key, std::int64_t changed_s) {
  // Earlier rules must not read the subject.
  const Subject* subject = rules().has(Feature::kReviewedState) ? see(key).before.get() : nullptr;
  return {key, subject != nullptr ? crypto::to_hex(subject->history.root().view()) : "", changed_s};
}

Result<void> Execution::permit(Action action, const Target& target, std::string_view field) {
  for (const Family* family : rules().families()) {
    for (const Guard& guard : family->guards) {
      if (std::ranges::find(guard.actions, action) == guard.actions.end()) continue;
      if (auto veto = guard.check(*this, target)) {
        veto_cause_ = std::move(veto->cause);
        veto->refusal.field = field;
        return std::move(veto->refusal);
      }
    }
  }
  return {};
}

void Execution::change(const SubjectKey& key, std::uint16_t effect_type,
                       const google::protobuf::Message& effect, const google::protobuf::Message& fields) {
  assume(key.size() <= kSubjectKeyBytesMax, "a subject's key is within its limit");
  Seen& seen = see(key);
  assume(!seen.after, "an entry has at most one effect on a subject");
  const Subject none{};
  const Subject& before = seen.before ? *seen.before : none;
  Subject& subject = seen.after.emplace(Subject{seen.before ? before.kind : kind_of(key), before.history,
                                                canonical_text(fields), entry_.log_index});
  Effect made{effect_type, before.count(), &effect == &fields ? subject.fields : canonical_text(effect)};
  if (rules().has(Feature::kBlinding) && has_blind(subject.kind))
    made.blind = state_.secret().blind(key, made.seq);
  Bytes bytes = encode(made);
  subject.history.append(history_leaf(entry_.log_index, bytes),
                         [&](unsigned level, std::uint64_t n, const Digest& head) {
                           if (level >= kStoredLevel) history_heads_.push_back({key, level, n, head});
                         });
  follow_due(seen.before ? rules().due_rows(key, before.fields) : std::set<DueRow>(),
             rules().due_rows(key, subject.fields, &fields));
  effects_.push_back({key, std::move(bytes), made.seq});
}

// What stays due keeps its row, or its absence: it may have been executed already.
void Execution::follow_due(const std::set<DueRow>& before, const std::set<DueRow>& after) {
  for (const DueRow& row : before) {
    if (!after.contains(row)) due_[row] = false;
  }
  for (const DueRow& row : after) {
    if (!before.contains(row)) due_[row] = true;
  }
}

SubjectStake Execution::stake_in(const SubjectKey& key) {
  return must(rules().find_subject_fields(key)).stake(*this, key);
}

bool Execution::has_signed(std::string_view oid, Usages usages, unsigned count) const {
  // A record names each signer once, so these are different keys.
  return std::count_if(signers_.begin(), signers_.end(), [&](const Signer& signer) {
           return signer.oid == oid && (usages & usage(signer.usage)) != 0;
         }) >= static_cast<std::ptrdiff_t>(count);
}

void Execution::note_signed(std::string_view oid, Usages usages) {
  is_party_ = true;
  if (entry_.collects_requirements) requirements_.push_back({std::string(oid), usages, true, 1});
}

Result<void> Execution::require(std::string_view oid, Usages usages, std::string_view field, Code code,
                                unsigned count) {
  const bool met = has_signed(oid, usages, count);
  if (entry_.collects_requirements) {
    requirements_.push_back({std::string(oid), usages, met, count});
    return {};
  }
  is_party_ = is_party_ || met;
  if (met) return {};
  if (!is_party_ && !touched_of_parties().empty())
    return error(code, "a party to the object must sign the record with a key of the required usage",
                 std::string(field));
  const UserMessage keys =
      count == 1 ? UserMessage("missing a signature from {} (accepted key usages: {})", oid, name_of(usages))
                 : UserMessage("{} must sign with {} different keys (accepted key usages: {})", oid, count,
                               name_of(usages));
  return error(code, keys, std::string(field));
}

std::vector<SubjectKey> Execution::touched_of_parties() const {
  std::vector<SubjectKey> keys;
  for (const auto& [key, seen] : seen_) {
    if (is_for_parties(row_of(kind_of(key)).audience)) keys.push_back(key);
  }
  return keys;
}

Result<void> Execution::within_limits() const {
  const std::size_t most = rules().limits().subjects_per_entry;
  if (seen_.size() > most) {
    return error(Code::E_LIMIT,
                 UserMessage("a record can access at most {} subjects, not {}", most, seen_.size()));
  }
  if (effects_.size() > kSubjectsPerEntryMax) {
    return error(Code::E_LIMIT, UserMessage("a record can change at most {} subjects, not {}",
                                            kSubjectsPerEntryMax, effects_.size()));
  }
  for (const auto& [key, seen] : seen_) {
    const std::size_t size = seen.after ? seen.after->fields.size() : 0;
    if (size > kSubjectValueBytesMax - 42) {
      return error(
          Code::E_LIMIT,
          UserMessage("{} would grow to {} bytes; a subject is limited to 16 KiB including its header", key,
                      size));
    }
  }
  return {};
}

void Execution::commit() {
  for (auto& [key, seen] : seen_) {
    if (!seen.after) continue;
    const bool is_first = state_.changes().subjects.insert_or_assign(key, std::move(*seen.after)).second;
    if (is_first) state_.changes().before.emplace_back(key, std::move(seen.before));
  }
  for (const auto& [row, added] : due_) state_.changes().due[row] = added;
}

void Execution::roll_back() {
  for (auto& [key, seen] : seen_) seen.after.reset();
  due_.clear();
  effects_.clear();
  history_heads_.clear();
}

void Execution::verify_reads() {
  for (const auto& [key, seen] : seen_) {
    if (seen.is_loaded) state_.verify(key, seen.before.get());
  }
}

}  // namespace circula::ledger
