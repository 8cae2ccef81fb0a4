#include "ledger/block_run.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/agreements/confidential.h"
#include "ledger/approvals/approval.h"
#include "ledger/assets/idempotency.h"
#include "ledger/controls/agency.h"
#include "ledger/controls/policy_check.h"
#include "ledger/decisions/stops.h"
#include "ledger/explanation.h"
#include "ledger/families.h"
#include "ledger/format/canonical.h"
#include "ledger/found_chain.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/faults.h"
#include "ledger/members/govern.h"
#include "ledger/members/identity.h"
#include "ledger/members/outage.h"
#include "ledger/members/parsed_member.h"
#include "ledger/members/quorum.h"
#include "ledger/members/suspension.h"
#include "ledger/state/entry_row.h"
#include "ledger/trade/buy.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

// A suspended organisation originates nothing, and one that has left neither: not as an author, and not by a
// signature on what others write. What a suspended one has stays its own, so that it signs what defends that.
// Those that are suspended at one exchange are added to `restricted`, because only the effects show where a record acts.
Result<void> check_signers(Execution& execution, const RecordType& type, ByteView body,
                           std::set<std::string>& restricted) {
  for (const Signer& signer : execution.signers()) {
    const std::string* fields = execution.read_bytes(org_key(signer.oid));
    const auto member = fields != nullptr ? parse_member<proto::OrgState>(*fields) : nullptr;
    if (member && member->status() == proto::ORG_STATUS_ACTIVE && !member->has_suspending_exchange())
      continue;
    const bool is_author = &signer == &execution.signers().front();
    const auto active = active_organisation(execution, signer.oid, is_author ? "author" : "signers");
    if (active && active->has_suspending_exchange() && (type.defends == nullptr || !type.defends(body)))
      restricted.insert(signer.oid);
    if (active) continue;
    const bool suspended = active.error().code == Code::E_ORG_SUSPENDED;
    if (suspended && type.name == "GOVERN" && has_protected_vote(execution, signer.oid)) continue;
    if (!suspended || type.defends == nullptr || !type.defends(body)) return active.error();
    if (type.defends_since && !execution.rules().has(*type.defends_since)) return active.error();
  }
  return {};
}

Result<void> check_schemes(const Execution& execution, const Envelope& envelope) {
  std::string_view field = "author";
  for (const Signer& signer : execution.signers()) {
    CIRCULA_TRY(check_scheme(signer, envelope.scheme_of(signer.key), field));
    field = "signers";
  }
  return {};
}

// Browsers are signed in with an audit key, and whoever gets hold of it must be able to sign nothing. In rules 1
// each rule asks for usages by itself.
Result<void> check_no_audit_key(const Execution& execution) {
  std::string_view field = "author";
  for (const Signer& signer : execution.signers()) {
    if (signer.usage == proto::KEY_USAGE_AUDIT && execution.rules().has(Feature::kReadOnlyAuditKeys))
      return error(Code::E_POLICY,
                   UserMessage("audit keys are read-only; sign with another key of {}", signer.oid),
                   std::string(field));
    field = "signers";
  }
  return {};
}

// Genesis names the record types of rules 1. Later ones are active with the rules that bring them.
bool is_active(const ChainContext& chain, const proto::Record& record) {
  const auto& active = chain.chain.active();
  return std::any_of(active.begin(), active.end(),
                     [&](const proto::RecordVersion& one) {
                       return one.type() == record.type() && one.version() == record.version();
                     }) ||
         (chain.rules.has(Feature::kAutomaticActivation) &&
          rules_1().find_record_type(record.type(), record.version()) == nullptr);
}

// Whether a rule's fault is that somebody may not do this, which is decided before what the author saw.
bool is_policy(Code code) {
  return code == Code::E_ROLE || code == Code::E_POLICY || code == Code::E_SCOPE ||
         code == Code::E_NO_RIGHT || code == Code::E_ORG_SUSPENDED;
}

// Rules name a field of the body, or who the record says that it is from.
std::string record_field(const Error& found) {
  if (found.field == "author" || found.field == "signers") return found.field;
  return found.field.empty() ? "body" : "body." + found.field;
}

bool binds_reviewed_state(const Rules& rules, const proto::Expectation& expected) {
  return rules.has(Feature::kReviewedState) && expected.version() == 0 &&
         expected.subject().starts_with(kReviewedPrefix);
}

// A digest does not show which of its facts differs, so this names the one that changed last.
UserMessage latest_reviewed_change(const Execution& execution, BlockState& state) {
  SubjectKey latest;
  std::uint64_t latest_entry = 0;
  for (const auto& [key, description] : execution.reviewed()) {
    const SubjectPtr subject = state.subject(key);
    if (!subject || subject->newest_entry < latest_entry) continue;
    latest = key;
    latest_entry = subject->newest_entry;
  }
  if (latest.starts_with("counter/"))
    return "sales have advanced a tier or total of the agreement since this draft was created";
  if (latest.starts_with("usage/")) return "the seller has submitted a count since this draft was created";
  if (latest.starts_with("hold/")) return "the delivery has progressed since this draft was created";
  if (latest.empty()) return "the title, agreement or deal has changed since this draft was created";
  return UserMessage("{} has changed since this draft was created", shown_key(latest));
}

Error outdated_draft(const Execution& execution, BlockState& state) {
  return error(Code::E_CONFLICT,
               latest_reviewed_change(execution, state).followed_by("review it, and create a new draft"),
               "expects");
}

// A dry run reports a missing digest instead of failing, as it does a missing signature.
Result<void> check_reviewed_state(const Execution& execution, BlockState& state, const proto::Record& record,
                                  DryRun* dry) {
  bool is_bound = false;
  for (const proto::Expectation& expected : record.expects()) {
    if (!binds_reviewed_state(execution.rules(), expected)) continue;
    is_bound = true;
    if (expected.subject() == reviewed_key(execution.reviewed())) continue;
    // Nodes store the text of an outcome, and audits compare it.
    if (dry != nullptr || execution.rules().has(Feature::kLastingDrafts))
      return outdated_draft(execution, state);
    return error(Code::E_CONFLICT,
                 "the title, agreement or deal has changed since this draft was created; review it, and "
                 "create a new draft",
                 "expects");
  }
  const auto is_authors = [&](const Signer& signer) { return signer.oid == execution.author_oid(); };
  if (is_bound || execution.reviewed().empty() || std::ranges::all_of(execution.signers(), is_authors))
    return {};
  if (dry == nullptr) return unreviewed_error();
  dry->missing_expectation = reviewed_key(execution.reviewed());
  return {};
}

// Runs after all other checks, so that a record cannot use expectations to probe another signer's policy.
Result<void> apply_controls(Execution& execution, BlockState& state, const proto::Record& record,
                            const std::optional<Agency>& agency, DryRun* dry) {
  if (is_buy(record)) {
    CIRCULA_TRY(check_policies_of_offer(execution, state));
  }
  const PolicyCheck policies(execution, state, record, agency ? agency->party.agent() : std::string_view());
  if (agency) charge_mandate(execution, *agency);
  if (!policies.has_policies()) return {};
  CIRCULA_TRY(policies.check_payout());
  if (dry != nullptr) {
    dry->by_policies = policies.requirements();
    return {};
  }
  CIRCULA_TRY(policies.enforce());
  return execution.within_limits();
}

}  // namespace

BlockRun::BlockRun(BlockState& state, const ChainContext& chain, crypto::CompactRange log,
                   std::uint64_t height, std::uint64_t time_ms)
    : state_(state), chain_(chain), log_(std::move(log)), height_(height), time_ms_(time_ms) {}

Execution BlockRun::begin(const SignedRecord* record, std::uint64_t time_ms, bool collects) const {
  Execution::Entry entry;
  entry.log_index = log_.size();
  entry.time_ms = time_ms;
  entry.collects_requirements = collects;
  if (record != nullptr) {
    entry.record_id = record->id;
    entry.created_at_ms = record->fields.created_at_ms();
  }
  return {state_, chain_, entry};
}

void BlockRun::genesis(const Genesis& genesis) {
  Execution execution = begin(nullptr, time_ms_, false);
  found_chain(execution, genesis.message());
  proto::IndexedEntry row;
  const Effects effects = commit(execution, genesis.bytes(), row);
  append(GenesisEntry{genesis.chain_id(), effects.count, effects.root}, row);
}

template <class Source, class Work>
bool BlockRun::attempt(Execution& execution, const Source& source, const Work& work) {
  constexpr bool kIsDeadline = std::is_same_v<Source, DueRow>;
  auto cause = contain(kIsDeadline ? "deadline" : "record", work);
  if (!cause) return true;
  execution.verify_reads();
  execution.roll_back();
  ContainedFault& fault = faults_.emplace_back();
  fault.cause = std::move(*cause);
  fault.entry.log_index = log_.size();
  if constexpr (kIsDeadline) {
    fault.entry.deadline = source;
  } else {
    fault.entry.record_id = source.id;
  }
  return false;
}

void BlockRun::due(const DueRow& due) {
  const DueRule* rule = chain_.rules.find_due_rule(due.rule);
  // Due rows are not under the state root, so only damage to this node's store can explain it.
  if (rule == nullptr || rule->execute == nullptr)
    throw StorageFault{error(Code::E_STORAGE_CORRUPT, "state/ contains a deadline of an unknown rule")};
  const SubjectPtr before = state_.subject(due.subject);
  if (!before) return;
  const Digest seed = before->history.root();
  // The legal time of the event is its due time, however late the block came.
  Execution execution = begin(nullptr, due.time_ms, false);
  const bool succeeded = attempt(execution, due, [&] { rule->execute(execution, due.subject); });
  if (!succeeded) {
    if (rule->after_fault != nullptr)
      (void)attempt(execution, due, [&] { rule->after_fault(execution, due.subject); });
    note_failed_deadline(execution, due);
  }
  execution.done(due);
  system_entry(execution, succeeded ? due.rule : kDueFailed, due.subject, seed);
}

template <class Work>
void BlockRun::ledger_entry(std::uint16_t rule, const SubjectKey& subject, const Work& work) {
  const SubjectPtr before = state_.subject(subject);
  const Digest seed = (before ? before->history : crypto::CompactRange()).root();
  Execution execution = begin(nullptr, time_ms_, false);
  work(execution);
  system_entry(execution, rule, subject, seed);
}

void BlockRun::configured(const proto::Configuration& configuration) {
  ledger_entry(kRuleConfigured, config_key("voters/next"),
               [&](Execution& execution) { follow_configuration(execution, configuration); });
}

void BlockRun::outage_since(std::uint64_t from_ms) {
  ledger_entry(kRuleOutage, config_key("outage"), [&](Execution& execution) {
    record_outage(execution, static_cast<Seconds>(from_ms / 1000), execution.time_s());
  });
}

void BlockRun::system_entry(Execution& execution, std::uint16_t rule, const SubjectKey& subject,
                            const Digest& seed) {
  proto::IndexedEntry row;
  row.set_salt_seed(std::string(seed.text()));
  const Effects effects = commit(execution, seed.view(), row);
  DueEntry entry{rule, {}, effects.count, effects.root};
  if (!chain_.rules.has(Feature::kBlinding)) entry.subject_hash = crypto::sha256(subject);
  append(entry, row);
}

// Of what the rule has looked at: the versions of other subjects would tell anybody when they change.
Result<void> BlockRun::check_expectations(const Execution& execution, const proto::Record& record) const {
  CIRCULA_TRY(check_expectations_conceal_terms(execution, record));
  for (const proto::Expectation& expected : record.expects()) {
    if (binds_reviewed_state(chain_.rules, expected)) continue;
    const auto kind = find_kind(expected.subject());
    if (!kind || !chain_.rules.has_subjects(*kind)) {
      return error(Code::E_REF, UserMessage("{} is not a valid subject", expected.subject()), "expects");
    }
    if (!execution.touched(expected.subject())) continue;
    const SubjectPtr subject = state_.subject(expected.subject());
    const std::uint64_t version = subject ? subject->count() : 0;
    if (version != expected.version()) {
      UserMessage detail = UserMessage("{} is at version {}, but the record expects version {}",
                                       expected.subject(), version, expected.version());
      if (subject)
        detail = detail.followed_by(UserMessage("it last changed in entry {}", subject->newest_entry));
      return error(Code::E_CONFLICT, detail, "expects");
    }
  }
  return {};
}

// The order of checks is fixed: time, replay, type, key, policy, expects, references, state, business.
Result<void> BlockRun::check_first(const SignedRecord& record) const {
  CIRCULA_TRY(check_record_time(chain_, record.fields, time_ms_));
  if (state_.is_spent({expiry_hour(record.fields.expires_at_ms()), record.id})) {
    return error(Code::E_REPLAY, "the record has already been executed");
  }
  return {};
}

Result<void> BlockRun::run_rule(Execution& execution, const SignedRecord& record, const Envelope* envelope,
                                DryRun* dry) const {
  const proto::Record& fields = record.fields;
  const RecordType* type = chain_.rules.find_record_type(fields.type(), fields.version());
  if (type == nullptr || !is_active(chain_, fields)) {
    return error(Code::E_TYPE,
                 UserMessage("record type {} version {} is not active", fields.type(), fields.version()),
                 "type");
  }
  CIRCULA_TRY(check_not_stopped(chain_, fields, time_ms_));
  if (auto good = check_canonical(crypto::as_bytes(fields.body()), *type->body(),
                                  {.rules = chain_.rules.number()}, Code::E_FORMAT);
      !good) {
    return error(Code::E_FORMAT, good.error().detail, record_field(good.error()));
  }

  std::vector<Signer> signers;
  auto author = active_signer(execution, PublicKey::from(crypto::as_bytes(fields.author())), "author");
  if (!author) return author.error();
  signers.push_back(*author);
  for (const std::string& key : fields.signers()) {
    auto signer = active_signer(execution, PublicKey::from(crypto::as_bytes(key)), "signers");
    if (!signer) return signer.error();
    signers.push_back(*signer);
  }
  execution.set_signers(std::move(signers));
  if (envelope != nullptr) {
    CIRCULA_TRY(check_schemes(execution, *envelope));
  }
  if (auto good = check_no_audit_key(execution); !good) return good;

  std::set<std::string> restricted;
  CIRCULA_TRY(check_signers(execution, *type, crypto::as_bytes(fields.body()), restricted));
  std::optional<Agency> agency;
  if ((!fields.on_behalf().empty() && fields.on_behalf() != author->oid) || !fields.delegation().empty()) {
    CIRCULA_TRY(agency, begin_agency(execution, fields));
    CIRCULA_TRY(check_signers(execution, *type, crypto::as_bytes(fields.body()),
                              restricted));  // now of the principal
  }
  const Result<void> done = type->execute(execution, crypto::as_bytes(fields.body()));
  if (done || !is_policy(done.error().code)) {
    if (auto good = check_expectations(execution, fields); !good) return good;
  }
  if (!done) return error(done.error().code, done.error().detail, record_field(done.error()));
  if (agency && execution.rules().has(Feature::kLocalSuspensions)) restricted.insert(agency->party.agent());
  for (const std::string& oid : restricted) {
    CIRCULA_TRY(check_active_where_changed(execution, oid));
  }
  CIRCULA_TRY(take_idempotency_key(execution, fields));
  if (auto good = execution.within_limits(); !good) return good;
  for (const proto::Expectation& expected : fields.expects()) {
    if (!execution.touched(expected.subject()) && !binds_reviewed_state(chain_.rules, expected)) {
      return error(Code::E_REF,
                   UserMessage("the record expects a version of {}, but neither reads nor changes it",
                               expected.subject()),
                   "expects");
    }
  }
  CIRCULA_TRY(check_reviewed_state(execution, state_, fields, dry));
  return apply_controls(execution, state_, fields, agency, dry);
}

Result<void> BlockRun::take_room(const Execution& execution) {
  const Limits& limits = chain_.rules.limits();
  std::size_t bytes = 0;
  for (const AppliedEffect& effect : execution.effects())
    bytes += effect.subject.size() + effect.bytes.size();
  if (bytes <= limits.little_effect_bytes) return {};
  std::size_t& authors_bytes = large_effect_bytes_[execution.author_oid()];
  const bool is_full = effect_bytes_ >= limits.effect_bytes_per_block;
  if (!is_full ||
      (authors_bytes < limits.effect_bytes_per_member && reserve_bytes_ < limits.effect_bytes_per_block)) {
    authors_bytes += bytes;
    if (is_full) reserve_bytes_ += bytes;
    return {};
  }
  return error(
      Code::E_LIMIT,
      "the block has reached its limit of 32 MiB of effects; sign the record again and submit it later");
}

Error BlockRun::decide(Execution& execution, const SignedRecord& record, const Envelope& envelope) {
  Error outcome{};
  const bool has_outcome = attempt(execution, record, [&] {
    Result<void> done = run_rule(execution, record, &envelope);
    if (done) done = take_room(execution);
    if (!done) {
      outcome = done.error();
      outcome.detail = outcome.detail.filtered(shown_text);  // it may quote what the author wrote
      if (touched_confidential_terms(execution)) outcome = without_terms(std::move(outcome));
      execution.roll_back();
    }
    close_approval_of(execution, record.fields, done.has_value());
  });
  if (!has_outcome) {
    outcome = rule_fault_error();
    // If this faults too, the approval stays open until it expires.
    (void)attempt(execution, record, [&] { close_approval_of(execution, record.fields, false); });
    note_failed_record(execution);
  }
  rows_.add_record(record.id, log_.size());
  spend(execution, record.fields.expires_at_ms());
  state_.changes().spent[{expiry_hour(record.fields.expires_at_ms()), record.id}] = log_.size();
  return outcome;
}

void BlockRun::record(const Envelope& envelope, std::size_t position, std::uint32_t body) {
  const SignedRecord& record = envelope.records()[position];
  // First, so that its own nonce hides what it does from all who do not hold it.
  if (chain_.rules.has(Feature::kBlinding)) state_.secret().add(record.bytes);
  Execution execution = begin(&record, time_ms_, false);
  // What is out of time or spent already spends nothing: the same bytes may come again.
  const Result<void> is_new = check_first(record);
  const bool decides = is_new.has_value();
  const Error outcome = decides ? decide(execution, record, envelope) : is_new.error();

  proto::IndexedEntry& row = record_row_;
  row.Clear();
  row.set_body(body);
  row.set_error_detail(outcome.detail.text());
  row.set_error_field(outcome.field);
  const Effects effects = commit(execution, record.bytes, row);
  RecordEntry entry;
  entry.outcome = static_cast<std::uint16_t>(outcome.code);
  entry.type = static_cast<std::uint16_t>(record.fields.type());
  entry.type_version = static_cast<std::uint16_t>(record.fields.version());
  entry.position = static_cast<std::uint16_t>(position);
  entry.envelope_id = envelope.id();
  entry.body_hash = envelope.body_hash();
  entry.record_id = record.id;
  entry.effects = effects.count;
  entry.effects_root = effects.root;
  outcomes_.push_back(
      {log_.size(), envelope.id(), record.id, static_cast<std::uint32_t>(position), outcome, decides});
  append(entry, row);
}

DryRun BlockRun::dry_record(const SignedRecord& record, const LogIndex* explaining,
                            const MonthlyContracts& monthly) {
  Execution execution = begin(&record, time_ms_, true);
  Result<void> done = check_first(record);
  DryRun result{};
  if (done && contain("dry run", [&] { done = run_rule(execution, record, nullptr, &result); }))
    done = rule_fault_error();
  result.accesses = execution.accesses();
  result.error = done ? Error{Code::E_OK, {}, {}} : done.error();
  result.error.detail = result.error.detail.filtered(shown_text);
  result.requirements = execution.requirements();
  if (result.error.code == Code::E_NO_RIGHT)
    std::ranges::copy(execution.shortfall(), std::back_inserter(result.requirements));
  result.of_parties = execution.touched_of_parties();
  if (!done) return result;
  result.effects = execution.effects();
  if (explaining != nullptr) {
    commit_explained(state_, *explaining, monthly, execution, result);
  } else {
    execution.commit();
  }
  return result;
}

Result<void> BlockRun::check_draft_current(const SignedRecord& draft, const std::string& reader) {
  Execution execution = begin(&draft, time_ms_, true);
  Result<void> done;
  DryRun run{};
  if (contain("draft", [&] { done = run_rule(execution, draft, nullptr, &run); })) return {};
  // Its signatures are not checked, so the outcome is only for a party. A seizure's custodian could probe a balance.
  if (std::ranges::count(execution.requirements(), reader, &Requirement::oid) == 0 ||
      std::ranges::count(execution.touched_of_parties(), SubjectKind::kSeizure, kind_of) != 0)
    return {};
  if (!run.missing_expectation.empty()) return outdated_draft(execution, state_);
  if (done) return {};
  const Code code = done.error().code;
  const bool is_done = code == Code::E_BANK_REF || (code == Code::E_DUPLICATE && is_payment(draft.fields));
  return code == Code::E_CONFLICT || is_done ? done : Result<void>();
}

BlockRun::Effects BlockRun::commit(Execution& execution, ByteView salt_seed, proto::IndexedEntry& row) {
  std::vector<Digest> leaves;
  const std::vector<AppliedEffect>& effects = execution.effects();
  leaves.reserve(effects.size());
  const EffectLeaves salted(salt_seed);
  for (const AppliedEffect& effect : effects) {
    leaves.push_back(salted.leaf(static_cast<std::uint16_t>(leaves.size()), effect.subject, effect.bytes));
    proto::IndexedEffect& indexed = *row.add_effects();
    effect_bytes_ += effect.subject.size() + effect.bytes.size();
    indexed.set_subject(effect.subject);
    indexed.mutable_effect()->assign(crypto::as_text(effect.bytes));
  }
  for (const Execution::HistoryHead& head : execution.history_heads()) {
    rows_.add_history_head(head.subject, head.level, head.n, head.hash);
  }
  for (const AppliedEffect& effect : effects) {
    if (kind_of(effect.subject) == SubjectKind::kReplay) continue;
    rows_.add_history(effect.subject, {effect.seq, log_.size(), effect.bytes});
  }
  const auto count = static_cast<std::uint16_t>(effects.size());
  execution.commit();
  return {count, crypto::tree_head(leaves)};
}

void BlockRun::append(const Entry& entry, proto::IndexedEntry& row) {
  const Bytes bytes = encode(entry);
  row.mutable_entry()->assign(crypto::as_text(bytes));
  row.set_height(height_);
  const std::uint64_t index = log_.size();
  rows_.add_entry(index, row, encode_entry_values(row, state_.changes()));
  log_.append(crypto::leaf_hash(bytes), [&](unsigned level, std::uint64_t n, const Digest& head) {
    rows_.add_log_head(level, n, head);
  });
}

void BlockRun::seal(const BlockEntry& entry) {
  proto::IndexedEntry row;
  append(entry, row);
}

}  // namespace circula::ledger
