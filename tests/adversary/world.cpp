#include "tests/adversary/world.h"

#include <algorithm>

#include "ledger/controls/mandate.pb.h"
#include "ledger/members/clock.pb.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger::testing {
namespace {

// Nodes verify signatures before execution, so the ledger needs only the keys.
EnvelopePtr with_blank_signatures(TestChain& chain, const RecordSpec& record) {
  proto::Envelope message;
  message.set_suite(kSuiteEd25519);
  message.add_records(std::string(crypto::as_text(chain.record_bytes(record))));
  std::set<std::string> keys{public_key(chain, record.author)};
  for (const std::string& signer : record.signers) keys.insert(public_key(chain, signer));
  for (const std::string& key : keys) {
    proto::EnvelopeSignature& signature = *message.add_signatures();
    signature.set_public_key(key);
    signature.set_signature(std::string(Signature::kSize, '\0'));
  }
  return Envelope::decode(serialise_canonical(message), chain.genesis().chain_id()).value();
}

}  // namespace

World::World(std::uint64_t seed, std::uint32_t rules, int colluders)
    : draw(seed), chain(rules, seed % 2 == 0 ? proto::PROFILE_PRODUCTION : proto::PROFILE_REHEARSAL) {
  // Names the institutions that a resolution can admit later.
  for (const char* name : {"bank-2", "regulator-2"})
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
    Focus unused;
    const proto::Key body = addition(chain, new_key(oid, oid), oid, proto::KEY_USAGE_OFFICER);
    require_ok(submit({spec("", kKey, body), {oid}}, unused));
  }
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
    const std::vector<std::string> own = keys_of(oid, attempt.honest, attempt.record.type == kKey ? 2 : 1);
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
    const ChainStep step = sign(attempt);
    if (!step.envelope) return {Code::E_POLICY, {}, {}};
    const std::vector<DryRun> runs = chain.ledger().dry_run(*step.envelope, chain.time_ms()).value();
    const DryRun& run = runs.front();
    if (run.error.code != Code::E_OK) return run.error;
    Ids missing;
    for (const Requirement& required : run.requirements) {
      if (required.met) continue;
      if (std::ranges::count(attempt.signers, required.oid) != 0) return {Code::E_POLICY, {}, {}};
      missing.push_back(required.oid);
    }
    if (missing.empty()) {
      const std::size_t before = chain.steps().size();
      for (const SubjectKey& key : chain.apply(step)) note_change(key, focus);
      // A deadline that the block processes first can still invalidate the record.
      return {chain.steps().size() > before ? Code::E_OK : Code::E_LATE, {}, {}};
    }
    attempt.signers.insert(attempt.signers.end(), missing.begin(), missing.end());
  }
}

void World::wait_until(std::int64_t time_s) {
  proto::ClockMove body;
  body.set_to_ms(static_cast<std::uint64_t>(time_s) * 1000);
  if (body.to_ms() <= chain.time_ms()) return;
  chain.set_time_ms(body.to_ms());
  chain.apply({with_blank_signatures(chain, spec("exchange", kClock, body)), "exchange"});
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
