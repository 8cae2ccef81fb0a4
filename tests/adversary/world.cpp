#include "tests/adversary/world.h"

#include <algorithm>

#include "ledger/controls/mandate.pb.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/members/clock.pb.h"
#include "tests/ledger/identity_records.h"
#include "tests/search/unsigned_envelope.h"

namespace circula::ledger::testing {
namespace {

constexpr const char* kCurrencies[] = {"CNY", "JPY", "BHD"};

EnvelopePtr with_blank_signatures(TestChain& chain, RecordSpec spec) {
  spec.lifetime_ms = 30 * kDayMs;  // a record may wait for a deadline
  const auto record = parse_canonical<proto::Record>(chain.record_bytes(spec)).value();
  return unsigned_envelope(chain.ledger(), {&record, 1});
}

}  // namespace

World::World(std::uint64_t seed, std::uint32_t rules, int colluders)
    : dimensions{.limits = seed % 5 == 0,
                 .currencies = seed % 3 == 0 && rules > 1,
                 .shared_blocks = seed % 7 < 2},
      draw(seed),
      chain(rules, seed % 2 == 0 ? proto::PROFILE_PRODUCTION : proto::PROFILE_REHEARSAL, seed) {
  // Names the institutions that a resolution can admit later.
  for (const char* name : {"bank-2", "regulator-2", "operator"})
    (void)chain.organisation_entry(name, test_oid(serial()), {}, "");
  const Ids traders{"provider", "vendor-b", "merchant", "buyer"};
  const Ids institutions{"exchange", "exchange-2", "registrar-2", "bank", "regulator", "regulator-2"};
  for (int size = draw.one_in(4) ? 1 : std::clamp(colluders, 1, 10); std::ssize(coalition_) < size;) {
    const std::string& oid =
        chain.oid(draw.of(draw.below(4) < (coalition_.empty() ? 1 : 3) ? institutions : traders));
    if (!colludes(oid)) coalition_.push_back(oid);
  }
  for (const char* name : {"exchange", "exchange-2"}) {  // exchanges have two officers
    const std::string& oid = chain.oid(name);
    const proto::Key body = addition(chain, new_key(oid, oid), oid, proto::KEY_USAGE_OFFICER);
    chain.apply(sign({spec("", kKey, body), {oid}}));
  }
  if (dimensions.currencies) appoint_banks();
}

void World::appoint_banks() {
  const Ids voters{chain.oid("exchange"), chain.oid("exchange-2"), chain.oid("bank"), chain.oid("regulator")};
  for (const char* currency : std::span(kCurrencies).subspan(1)) {
    for (const std::string& exchange : {voters[0], voters[1]}) {
      proto::Resolution body;
      proto::BankChange& change = *body.mutable_propose()->mutable_bank();
      change.set_exchange(exchange);
      change.set_currency(currency);
      change.set_after(chain.oid("bank"));
      Attempt attempt{spec("", kGovern, body), voters};
      attempt.record.version = 2;
      chain.apply(sign(attempt));
    }
  }
  while (wait_for_deadline(10)) continue;
}

void World::switch_currency() {
  if (dimensions.currencies) currency_ = kCurrencies[draw.below(std::ssize(kCurrencies))];
}

void World::turn_honest() {
  dimensions.limits = false;
  objects_.erase("mandate");
}

const Inventory& World::inventory() {
  inventory_.update(chain.ledger());
  return inventory_;
}

bool World::colludes(const std::string& oid) const { return std::ranges::count(coalition_, oid) != 0; }

std::string World::new_key(const std::string& owner, const std::string& holder) {
  keys_[owner].push_back({"key-" + std::to_string(serial()), holder});
  return keys_[owner].back().name;
}

std::vector<std::string> World::keys_of(const std::string& owner, bool honest, int per_usage) {
  const auto now_s = static_cast<std::int64_t>(chain.time_ms() / 1000);
  std::vector<std::string> names;
  std::map<proto::KeyUsage, int> counts;
  const auto add = [&](const std::string& name, const std::string& holder) {
    if (honest ? holder != owner : !colludes(holder)) return;
    const auto key = chain.read<proto::KeyState>(key_key(chain.key(name).public_key()));
    if (key && key->revoked_at_s() == 0 && key->not_before_s() <= now_s &&
        (key->not_after_s() == 0 || now_s < key->not_after_s()) && ++counts[key->usage()] <= per_usage)
      names.push_back(name);
  };
  const std::string name = chain.name_of(owner);
  for (const char* usage : {"", ".cdo", ".finance"}) add(name + usage, owner);
  if (dimensions.limits) add(name + ".finance-2", owner);  // for large amounts
  for (const HeldKey& key : keys_[owner]) add(key.name, key.holder);
  return names;
}

ChainStep World::sign(const Attempt& attempt) {
  ChainStep step;
  std::vector<std::string> keys;
  std::set<std::string> asked;
  for (const std::string& oid : attempt.signers) {
    if (!asked.insert(oid).second) continue;
    // A needless signature would keep the record that added its key in a shrunk sequence.
    const std::vector<std::string> own =
        keys_of(oid, attempt.honest, attempt.record.type == kKey || dimensions.limits ? 2 : 1);
    if (own.empty()) continue;
    step.signers += (keys.empty() ? "" : ", ") + chain.name_of(oid);
    if (!attempt.honest && !colludes(oid)) step.signers += " (impersonated)";
    keys.insert(keys.end(), own.begin(), own.end());
  }
  if (keys.empty() || keys.size() > kEnvelopeSignaturesMax) return step;
  RecordSpec record = attempt.record;
  record.author = keys.front();
  record.signers.assign(keys.begin() + 1, keys.end());
  step.envelope = with_blank_signatures(chain, record);
  return step;
}

bool World::submit_as_agent(Attempt attempt, Focus& focus) {
  const std::string id = pick("mandate");
  if (id.empty() || attempt.signers.empty()) return false;
  const proto::MandateTerms terms = chain.read<proto::MandateState>(mandate_key(short_id(id)))->terms();
  if (attempt.signers.front() != terms.principal()) return false;
  attempt.signers.front() = terms.agent();
  attempt.record.on_behalf = terms.principal();
  attempt.record.delegation = id;
  return submit(std::move(attempt), focus).code == Code::E_OK;
}

Error World::submit(Attempt attempt, Focus& focus) {
  if (attempt.record.delegation.empty() && submit_as_agent(attempt, focus)) return {Code::E_OK, {}, {}};
  for (;;) {
    ChainStep step = sign(attempt);
    if (!step.envelope) return {Code::E_POLICY, {}, {}};
    const std::vector<DryRun> runs = chain.ledger().explain(*step.envelope, chain.time_ms()).value();
    const DryRun& run = runs.front();
    if (run.error.code == Code::E_RULE_FAULT) chain.apply(step);  // for the counterexample
    if (run.error.code != Code::E_OK) return run.error;
    Ids missing;
    for (const Requirement& required : run.requirements) {
      if (required.met) continue;
      if (std::ranges::count(attempt.signers, required.oid) != 0) return {Code::E_POLICY, {}, {}};
      missing.push_back(required.oid);
    }
    if (missing.empty()) {
      const std::size_t before = chain.steps().size();
      if (dimensions.limits) push_to_limits(step, attempt.push);
      step.joins_next = is_block_open_;
      note_changes(chain.apply(step), focus);
      // A deadline that the block processes first can still invalidate the record.
      if (!is_block_open_ && chain.steps().size() == before) return chain.last_outcome();
      return {Code::E_OK, {}, {}};
    }
    attempt.signers.insert(attempt.signers.end(), missing.begin(), missing.end());
  }
}

void World::push_to_limits(ChainStep& step, Push push) {
  const Ledger& ledger = chain.ledger();
  proto::Record record = step.envelope->records().front().fields;
  const auto accepts = [&, trial = record](const std::string& body) mutable {
    trial.set_body(body);
    const EnvelopePtr envelope = unsigned_envelope(ledger, {&trial, 1});
    if (!envelope) return false;
    const DryRun run = ledger.dry_run(*envelope, chain.time_ms()).value().front();
    return run.error.code == Code::E_OK && missing_signatures(run).empty();
  };
  std::optional<Extreme> kind;
  if (push != Push::kAtRandom) {
    kind = stretch(record, draw, inventory(), accepts, Extreme::kAmount);
  } else if (draw.one_in(3)) {
    kind = stretch(record, draw, inventory(), accepts, kExtremes[draw.below(std::ssize(kExtremes))]);
  }
  if (kind) stretched_.insert(*kind);
  std::vector<proto::Record> records;
  if (push == Push::kLargestAmountRepeated) {
    records = repeat_to_limit(ledger, record, chain.time_ms(), kRepetitionsMax);
  } else if (push == Push::kAtRandom && draw.one_in(8)) {
    records = repeat_to_limit(ledger, record, chain.time_ms(), draw.one_in(16) ? kRepetitionsMax : 70);
  }
  repeated_ += records.empty() ? 0 : 1;
  if (records.empty()) records.push_back(record);
  step.envelope = unsigned_envelope(ledger, records);
}

void World::close_block() {
  is_block_open_ = false;
  Focus unused;
  note_changes(chain.close_block(), unused);
}

bool World::wait_for_deadline(std::int64_t within_days) {
  const auto due_ms = chain.ledger().next_due_ms().value();
  if (!due_ms || *due_ms > chain.time_ms() + static_cast<std::uint64_t>(within_days) * kDayMs) return false;
  wait_until(static_cast<std::int64_t>(std::max(*due_ms + 999, chain.time_ms() + 1000) / 1000));
  return true;
}

void World::wait_until(std::int64_t time_s) {
  constexpr std::int64_t kLatestS = 4'102'444'800;  // 2100: moves need dates after ledger time
  if (time_s <= 0 || time_s > kLatestS) return;
  proto::ClockMove body;
  body.set_to_ms(static_cast<std::uint64_t>(time_s) * 1000);
  if (body.to_ms() <= chain.time_ms()) return;
  chain.set_time_ms(body.to_ms());
  Focus unused;
  note_changes(chain.apply({with_blank_signatures(chain, spec("exchange", kClock, body)), "exchange"}),
               unused);
}

void World::note_changes(const std::vector<SubjectKey>& keys, Focus& focus) {
  for (const SubjectKey& key : keys) note_change(key, focus);
}

void World::note_change(const SubjectKey& key, Focus& focus) {
  const std::string kind = key.substr(0, key.find('/'));
  std::string id = key.substr(kind.size() + 1);
  if (kind != "org") {
    const auto bytes = crypto::from_hex(id);
    if (!bytes || bytes->size() != ShortId::kSize) return;
    id = crypto::as_text(*bytes);
  }
  const auto file_under = [&](const std::string& list) {
    std::erase(objects_[list], id);
    objects_[list].push_back(id);
    focus[list] = id;
  };
  file_under(kind);
  if (kind == "asset" || kind == "product") file_under("title");
}

std::string World::pick(const std::string& kind) {
  const Ids& all = objects_[kind];
  if (all.empty()) return {};
  if (draw.one_in(3)) return draw.of(all);
  std::size_t at = all.size() - 1;
  while (at > 0 && draw.one_in(2)) --at;
  return all[at];
}

}  // namespace circula::ledger::testing
