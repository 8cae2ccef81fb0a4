#include "tests/ledger/test_chain.h"

#include <algorithm>
#include <cstdlib>
#include <stdexcept>

#include "crypto/checkpoint.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/merkle.h"
#include "ledger/attestations/attestation.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/families.h"
#include "ledger/format/membership.h"
#include "ledger/members/clock.pb.h"
#include "ledger/proof/chain_file.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/organisation_code.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

struct TestOrganisation {
  std::string_view name;
  std::vector<proto::OrgKind> kinds;
  std::string_view registrar_code;
};

const std::vector<TestOrganisation>& organisations() {
  static const std::vector<TestOrganisation> all = {
      {"exchange", {proto::ORG_KIND_EXCHANGE}, ""},     {"exchange-2", {proto::ORG_KIND_EXCHANGE}, ""},
      {"registrar", {proto::ORG_KIND_REGISTRAR}, "R1"}, {"bank", {proto::ORG_KIND_BANK}, ""},
      {"regulator", {proto::ORG_KIND_REGULATOR}, ""},   {"auditor", {proto::ORG_KIND_AUDITOR}, ""},
      {"provider", {proto::ORG_KIND_PROVIDER}, ""},     {"vendor-b", {proto::ORG_KIND_PROVIDER}, ""},
      {"buyer", {proto::ORG_KIND_BUYER}, ""},           {"merchant", {proto::ORG_KIND_MERCHANT}, ""},
      {"broker", {proto::ORG_KIND_BROKER}, ""},         {"department", {proto::ORG_KIND_DEPARTMENT}, ""},
      {"tax", {proto::ORG_KIND_TAX_AUTHORITY}, ""},     {"registrar-2", {proto::ORG_KIND_REGISTRAR}, "R2"},
      {"registrar-3", {proto::ORG_KIND_REGISTRAR}, ""}, {"arbitrator", {proto::ORG_KIND_ARBITRATOR}, ""},
  };
  return all;
}

std::string text(const PublicKey& key) { return std::string(key.text()); }

}  // namespace

crypto::SigningKey named_key(std::string_view name) {
  const Digest seed = crypto::Sha256().update("circula test key ").update(name).finish();
  return crypto::SigningKey::from_seed(std::span<const std::uint8_t, 32>(seed.data(), 32));
}

std::string test_oid(unsigned number) {
  std::string digits = std::to_string(number);
  const std::string body = "91990000" + std::string(9 - digits.size(), '0') + digits;
  return body + *gb32100_check_character(body);
}

// tests/newest_rules.cpp replaces this in the programs that link it.
[[gnu::weak]] std::uint32_t default_rules() { return 1; }

std::uint32_t TestChain::usual_rules() {
  const char* number = std::getenv("CIRCULA_RULES");
  return number == nullptr ? default_rules() : static_cast<std::uint32_t>(std::stoul(number));
}

TestChain::TestChain(const Options& options)
    : time_ms_(options.time_ms), book_(*options.book), voters_(options.voters) {
  proto::Genesis message;
  message.set_format(kFormatVersion);
  message.set_rules(options.rules);
  if (options.rules > 1) *message.mutable_configuration()->mutable_rules() = founding_rules(options.rules);
  message.set_origin("test.example/ledger");
  message.set_clock(options.clock);
  message.set_profile(options.profile);
  message.set_time_ms(options.time_ms);
  message.set_generated_keys(!is_production(message));
  *message.mutable_parameters() = default_parameters(options.profile);
  if (has_feature(options.rules, Feature::kOutageGrace) && !options.has_outages)
    message.mutable_parameters()->set_outage_after_ms(std::uint64_t{1} << 50);
  unsigned number = 0;
  for (const TestOrganisation& organisation : organisations()) {
    const std::string name(organisation.name);
    proto::GenesisOrganisation& entry = *message.add_organisations();
    entry = organisation_entry(name, test_oid(++number), organisation.kinds,
                               std::string(organisation.registrar_code));
    if (const auto scope = options.scopes.find(name); scope != options.scopes.end()) {
      entry.mutable_profile()->set_region(scope->second.first);
      entry.mutable_profile()->set_industry(scope->second.second);
    }
  }
  for (const char* exchange : {"exchange", "exchange-2"}) {
    proto::SettlementBank& appointed = *message.add_settlement_banks();
    appointed.set_exchange(oids_[exchange]);
    appointed.set_currency("CNY");
    appointed.set_bank(oids_["bank"]);
  }
  for (unsigned id = 1; id <= voters_ + options.learners; ++id) {
    *message.mutable_configuration()->add_members() =
        member(id, id <= voters_ ? proto::MEMBER_ROLE_VOTER : proto::MEMBER_ROLE_LEARNER,
               options.owners.empty() ? "exchange" : options.owners.at(id - 1));
  }
  message.mutable_parameters()->set_finality_extra(options.finality_extra);
  if (options.active.empty()) {
    std::map<std::pair<std::uint32_t, std::uint32_t>, int> types;
    for (const Family* family : rules_1().families()) {
      for (const RecordType& type : family->records) types[{type.number, type.version}] = 1;
    }
    for (const auto& [type, unused] : types) {
      proto::RecordVersion& active = *message.add_active();
      active.set_type(type.first);
      active.set_version(type.second);
    }
  } else {
    for (const proto::RecordVersion& active : options.active) *message.add_active() = active;
  }
  auto genesis = Genesis::decode(serialise_canonical(message));
  if (!genesis)
    throw std::runtime_error("genesis: " + genesis.error().detail.text() + " " + genesis.error().field);
  genesis_ = std::make_unique<Genesis>(*genesis);
  reopen();
}

// A chain that cannot be exported ends the program.
TestChain::~TestChain() {
  const char* folder = std::getenv("CIRCULA_CORPUS");
  if (folder != nullptr && !blocks_.empty()) export_to(folder);
}

const crypto::SigningKey& TestChain::key(const std::string& name) {
  auto place = keys_.find(name);
  if (place == keys_.end()) place = keys_.emplace(name, named_key(name)).first;
  return place->second;
}

proto::GenesisOrganisation TestChain::organisation_entry(const std::string& name, const std::string& oid,
                                                         const std::vector<proto::OrgKind>& kinds,
                                                         const std::string& registrar_code) {
  oids_[name] = oid;
  proto::GenesisOrganisation entry;
  entry.set_oid(oid);
  for (const proto::OrgKind kind : kinds) entry.add_kinds(kind);
  entry.mutable_profile()->set_name(name);
  entry.set_registrar_code(registrar_code);
  std::map<std::string, std::pair<std::string, proto::KeyUsage>> keys;
  for (const auto& [suffix, usage] :
       {std::pair("", proto::KEY_USAGE_OFFICER), std::pair(".cdo", proto::KEY_USAGE_CDO),
        std::pair(".finance", proto::KEY_USAGE_FINANCE), std::pair(".finance-2", proto::KEY_USAGE_FINANCE)}) {
    keys[text(key(name + suffix).public_key())] = {name + suffix, usage};
  }
  for (const auto& [public_key, named] : keys) {
    proto::GenesisKey& entry_key = *entry.add_keys();
    entry_key.set_public_key(public_key);
    entry_key.set_usage(named.second);
    entry_key.set_possession(std::string(key(named.first).sign(possession_statement({}, oid)).text()));
  }
  return entry;
}

proto::Member TestChain::member(unsigned node_id, proto::MemberRole role, const std::string& owner) {
  proto::Member member;
  member.set_node_id(node_id);
  member.set_role(role);
  member.set_oid(oids_.at(owner));
  member.set_node_key(text(key(node_name(node_id)).public_key()));
  member.set_cosign_key(text(key(node_name(node_id) + ".cosign").public_key()));
  member.set_log_key(text(key(node_name(node_id) + ".log").public_key()));
  member.set_transport_key(text(key(node_name(node_id) + ".transport").public_key()));
  return member;
}

std::string TestChain::name_of(const std::string& oid) const {
  for (const auto& [name, code] : oids_) {
    if (code == oid) return name;
  }
  return oid;
}

GenesisFile TestChain::genesis_file() {
  GenesisFile file{genesis_->bytes(), {}};
  for (const std::string& oid : genesis_->founders()) {
    const crypto::SigningKey& founder = key(name_of(oid));
    file.signatures[founder.public_key()] = founder.sign(genesis_statement(genesis_->chain_id()));
  }
  return file;
}

// The last block's hash is the file's name, since it stands for all that went before.
void TestChain::export_to(const std::string& folder) {
  const std::string name = crypto::to_hex(blocks_.back().frame.hash.view()) + ".chain";
  const auto file = ChainFileWriter::create(folder + "/" + name, genesis_file(), "").value();
  for (const Block& block : blocks_) file->block(encode_block(block)).value();
  file->finish().value();
}

proto::Record TestChain::record_of(const RecordSpec& spec, std::uint64_t number) {
  proto::Record record;
  record.set_author(text(key(spec.author).public_key()));
  std::vector<std::string> signers;
  for (const std::string& name : spec.signers) signers.push_back(text(key(name).public_key()));
  std::sort(signers.begin(), signers.end());
  for (const std::string& signer : signers) record.add_signers(signer);
  const std::uint64_t created =
      spec.created_at_ms < 0 ? time_ms_ : static_cast<std::uint64_t>(spec.created_at_ms);
  record.set_created_at_ms(created);
  record.set_expires_at_ms(created + spec.lifetime_ms);
  Bytes nonce(8, 0x77);
  crypto::put_u64be(nonce, number);
  record.set_nonce(std::string(crypto::as_text(nonce)));
  for (const auto& [subject, version] : spec.expects) {
    proto::Expectation& expected = *record.add_expects();
    expected.set_subject(subject);
    expected.set_version(version);
  }
  record.set_on_behalf(spec.on_behalf);
  record.set_delegation(spec.delegation);
  record.set_type(spec.type);
  record.set_version(spec.version);
  record.set_body(std::string(crypto::as_text(spec.body)));
  return record;
}

std::vector<RecordSpec> TestChain::reviewed(std::vector<RecordSpec> records) {
  const auto may_bind = [](const RecordSpec& one) {
    static const std::set<std::uint16_t> kTypes{11, 12, 13, 15, 17, 25, 26, kRecordAttest};
    return one.binds_state && !one.signers.empty() && kTypes.contains(one.type);
  };
  if (ledger_->rules().has(Feature::kReviewedState) && std::ranges::any_of(records, may_bind)) {
    std::vector<SignedRecord> drafts(records.size());
    for (std::size_t at = 0; at < records.size(); ++at) {
      drafts[at].fields = record_of(records[at], nonce_ + at + 1);
      drafts[at].id = crypto::leaf_hash(serialise_canonical(drafts[at].fields));
    }
    const auto runs = ledger_->dry_run(drafts, time_ms_).value();
    for (std::size_t at = 0; at < records.size(); ++at) {
      if (may_bind(records[at]) && !runs[at].missing_expectation.empty())
        records[at].expects[runs[at].missing_expectation] = 0;
    }
  }
  for (RecordSpec& one : records) one.binds_state = false;
  return records;
}

Bytes TestChain::record_bytes(const RecordSpec& spec) {
  const RecordSpec bound = reviewed({spec}).front();
  return serialise_canonical(record_of(bound, ++nonce_));
}

EnvelopePtr TestChain::envelope(const std::vector<RecordSpec>& records) {
  std::vector<Bytes> bytes;
  std::map<PublicKey, const crypto::SigningKey*> signers;
  for (const RecordSpec& one : reviewed(records)) {
    bytes.push_back(record_bytes(one));
    signers[key(one.author).public_key()] = &key(one.author);
    for (const std::string& name : one.signers) signers[key(name).public_key()] = &key(name);
  }
  std::vector<const crypto::SigningKey*> ordered;
  for (const auto& [public_key, signer] : signers) ordered.push_back(signer);
  auto decoded = Envelope::decode(seal_envelope(genesis_->chain_id(), bytes, ordered), genesis_->chain_id());
  if (!decoded)
    throw std::runtime_error("envelope: " + decoded.error().detail.text() + " " + decoded.error().field);
  return *decoded;
}

ExecutedBlock TestChain::execute(const std::vector<EnvelopePtr>& bodies) {
  return execute(bodies, {}, BlockKind::kRecords);
}

ExecutedBlock TestChain::configure(const proto::Configuration& configuration) {
  return execute({}, serialise_canonical(configuration),
                 configuration.has_recovery() ? BlockKind::kRecovery : BlockKind::kConfiguration);
}

ExecutedBlock TestChain::execute(std::vector<EnvelopePtr> bodies, Bytes configuration, BlockKind kind) {
  const Position& parent = ledger_->position();
  Block block;
  std::vector<Digest> hashes;
  for (const EnvelopePtr& body : bodies) hashes.push_back(body->body_hash());
  BlockHeader header;
  header.height = parent.height + 1;
  header.term = std::max<std::uint64_t>(parent.term, 1) + (kind == BlockKind::kRecovery ? 1 : 0);
  header.parent = parent.block_hash;
  header.time_ms = block_time_ms(genesis_->message().clock(), parent.time_ms, time_ms_, bodies);
  header.proposer = 1;
  header.kind = kind;
  block.bodies = std::move(bodies);
  block.frame = make_frame(header, hashes, std::move(configuration), genesis_->chain_id(), key("node"));
  auto executed = ledger_->execute(block);
  if (!executed) throw std::runtime_error("execute: " + executed.error().detail.text());
  blocks_.push_back(std::move(block));
  time_ms_ = std::max(time_ms_, header.time_ms);
  return std::move(*executed);
}

Error TestChain::submit(const RecordSpec& spec) {
  Error outcome;
  (void)submit_for_id(spec, &outcome);
  return outcome;
}

Digest TestChain::submit_for_id(const RecordSpec& spec, Error* outcome) {
  const EnvelopePtr body = envelope({spec});
  const ExecutedBlock executed = execute({body});
  if (outcome != nullptr) *outcome = executed.outcomes.at(0).error;
  return body->records()[0].id;
}

proto::RulesInForce TestChain::signed_rules(const std::vector<std::string>& organisations,
                                            std::uint32_t number) {
  proto::RulesInForce rules;
  rules.set_number(number);
  rules.set_program("0.2.0");
  rules.set_from_ms(time_ms_);
  const Bytes statement = rules_statement(genesis_->chain_id(), rules);
  for (const std::string& organisation : organisations) {
    proto::RulesApproval& approval = *rules.add_approvals();
    approval.set_officer(text(key(organisation).public_key()));
    approval.set_signature(std::string(key(organisation).sign(statement).text()));
  }
  std::ranges::sort(*rules.mutable_approvals(), {}, &proto::RulesApproval::officer);
  return rules;
}

ExecutedBlock TestChain::step_to_rules_2() {
  return configure(with_rules(ledger_->members()->now, signed_rules({"exchange", "regulator"})));
}

void TestChain::upgrade_to(std::uint32_t number) {
  const auto must = [this](const RecordSpec& record) {
    if (const Error outcome = submit(record); outcome.code != Code::E_OK)
      throw std::runtime_error("upgrade: " + outcome.detail.text());
  };
  number = std::min<std::uint32_t>(rules_from(number), book_.newest().number());
  if (ledger_->rules().number() == 1 && number > 1) step_to_rules_2();
  while (ledger_->rules().number() < number) {
    const proto::Configuration now = ledger_->members()->now;
    const std::uint64_t lead_ms = read<proto::Parameters>(config_key("parameters"))->activation_lead_ms();
    proto::Resolution body;
    proto::RulesInForce& next = *body.mutable_propose()->mutable_rules();
    next = signed_rules({}, rules_of(now) + 1);
    next.set_from_ms(time_ms_ + lead_ms);
    const std::string author = name_of(now.members(0).oid());
    std::set<std::string> others{"regulator"};
    for (const proto::Member& member : now.members()) {
      if (member.role() == proto::MEMBER_ROLE_VOTER) others.insert(name_of(member.oid()));
    }
    others.erase(author);
    RecordSpec record = spec(author, kGovern, body, {others.begin(), others.end()});
    record.version = 2;
    must(record);
    advance_ms(lead_ms);
    if (lead_ms != 0 && genesis_->message().clock() == proto::CLOCK_SCRIPTED) {
      proto::ClockMove move;
      move.set_to_ms(time_ms_);
      must(spec("exchange", kClock, move));
    }
    configure(with_rules(now, next));
  }
}

std::string TestChain::final_note(const std::vector<unsigned>& cosigners) {
  const std::string& origin = genesis_->message().origin();
  const crypto::CompactRange& log = ledger_->position().log;
  crypto::Note note{crypto::Checkpoint{origin, log.size(), log.root(), {}}.format(), {}};
  std::vector<unsigned> signers = cosigners;
  for (unsigned id = 1; id <= voters_ && cosigners.empty(); ++id) signers.push_back(id);
  note.signatures.push_back(crypto::sign_note(note.text, origin, key(node_name(signers.front()) + ".log")));
  for (const unsigned id : signers) {
    note.signatures.push_back(crypto::cosign_note(note.text, cosigner_name(origin, id),
                                                  key(node_name(id) + ".cosign"), time_ms_ / 1000 + id));
  }
  return note.format();
}

void TestChain::reopen() {
  if (ledger_) {
    auto flushed = ledger_->flush();
    if (!flushed) throw std::runtime_error(flushed.error().detail.text());
  }
  ledger_.reset();
  auto opened = Ledger::open(*genesis_, state_, index_, book_);
  if (!opened) throw std::runtime_error("open: " + opened.error().detail.text());
  ledger_ = std::move(*opened);
}

void TestChain::keep() {
  reopen();
  kept_blocks_ = blocks_.size();
  kept_time_ms_ = time_ms_;
}

// What was not flushed since keep() goes with the ledger object.
void TestChain::rewind() {
  ledger_.reset();
  blocks_.erase(blocks_.begin() + static_cast<std::ptrdiff_t>(kept_blocks_), blocks_.end());
  time_ms_ = kept_time_ms_;
  reopen();
}

std::unique_ptr<Ledger> TestChain::replay(Storage& state, Storage& index) const {
  auto opened = Ledger::open(*genesis_, state, index, book_);
  if (!opened) throw std::runtime_error("open: " + opened.error().detail.text());
  for (const Block& block : blocks_) {
    auto executed = (*opened)->execute(block);
    if (!executed) throw std::runtime_error("replay: " + executed.error().detail.text());
  }
  return std::move(*opened);
}

void require_ok(const Error& outcome) {
  if (outcome.code != Code::E_OK)
    throw std::runtime_error(std::string(name(outcome.code)) + " " + outcome.field + ": " +
                             outcome.detail.text());
}

}  // namespace circula::ledger::testing
