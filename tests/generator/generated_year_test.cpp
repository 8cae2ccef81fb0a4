// The generated data set against a ledger in memory: what the truth says of each record, right and income is
// what comes out.
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <memory>
#include <set>

#include "cli/consortium/institutions.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "demo/generator/generator_ledger_year.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/income.pb.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/families.h"
#include "ledger/format/canonical.h"
#include "ledger/format/membership.h"
#include "ledger/format/signing.h"
#include "ledger/ledger.h"
#include "ledger/market/listing.pb.h"
#include "ledger/money/account.h"
#include "ledger/storage/memory_storage.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/audited_block.h"
#include "tests/patience.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using crypto::SigningKey;

constexpr std::uint64_t kSeed = 7;

GeneratedWorld seeded_world(std::uint64_t seed) {
  GeneratedWorld world;
  std::vector<Institution> institutions = founding_institutions(4);
  for (Institution& more : market_institutions()) institutions.push_back(std::move(more));
  for (const Institution& institution : institutions) {
    GeneratedOrganisation organisation;
    organisation.name = institution.name;
    organisation.oid = made_up_oid(world.size() + 1);
    organisation.kinds = {institution.kind};
    organisation.region = institution.region;
    if (organisation.is(proto::ORG_KIND_REGISTRAR)) organisation.registrar_code = "R1";
    for (const std::string_view name : kGeneratedKeyNames)
      organisation.keys.push_back(seeded_key(seed, organisation.oid, name));
    world.push_back(std::move(organisation));
  }
  return world;
}

proto::GenesisOrganisation genesis_entry(const GeneratedOrganisation& organisation) {
  proto::GenesisOrganisation entry;
  entry.set_oid(organisation.oid);
  for (const proto::OrgKind kind : organisation.kinds) entry.add_kinds(kind);
  entry.mutable_profile()->set_name(organisation.name);
  entry.mutable_profile()->set_region(organisation.region);
  entry.set_registrar_code(organisation.registrar_code);
  std::map<std::string, proto::GenesisKey> ordered;
  for (std::size_t at = 0; at < organisation.keys.size(); ++at) {
    const crypto::SigningKey& key = organisation.keys[at];
    proto::GenesisKey item;
    item.set_public_key(std::string(key.public_key().text()));
    item.set_usage(kGeneratedUsages[at]);
    item.set_possession(std::string(key.sign(ledger::possession_statement({}, organisation.oid)).text()));
    ordered[item.public_key()] = item;
  }
  for (const auto& [bytes, item] : ordered) *entry.add_keys() = item;
  return entry;
}

// A chain of one node with a scripted clock and the waiting periods of production.
class ScriptedChain {
 public:
  explicit ScriptedChain(std::uint32_t rules = 1) : world(seeded_world(kSeed)) {
    proto::Genesis message;
    message.set_format(ledger::kFormatVersion);
    message.set_rules(rules);
    message.set_origin("generated.example/ledger");
    message.set_clock(proto::CLOCK_SCRIPTED);
    message.set_profile(proto::PROFILE_PRODUCTION);
    message.set_time_ms(1'658'448'000'000);  // 2022-07-22T08:00:00+08:00
    message.set_generated_keys(true);
    *message.mutable_parameters() = ledger::default_parameters(proto::PROFILE_PRODUCTION);
    for (const GeneratedOrganisation& organisation : world)
      *message.add_organisations() = genesis_entry(organisation);
    for (const proto::SettlementBank& bank : settlement_banks(world)) *message.add_settlement_banks() = bank;
    if (rules > 1) *message.mutable_configuration()->mutable_rules() = ledger::founding_rules(rules);
    proto::Member& member = *message.mutable_configuration()->add_members();
    member.set_node_id(1);
    member.set_role(proto::MEMBER_ROLE_VOTER);
    member.set_oid(world.front().oid);
    member.set_node_key(std::string(node_key_.public_key().text()));
    for (std::string* key :
         {member.mutable_cosign_key(), member.mutable_log_key(), member.mutable_transport_key()})
      *key = std::string(SigningKey::generate().public_key().text());
    std::set<std::pair<std::uint32_t, std::uint32_t>> types;
    for (const ledger::Family* family : ledger::rule_book().find(rules)->families()) {
      for (const ledger::RecordType& type : family->records) types.insert({type.number, type.version});
    }
    for (const auto& [type, version] : types) {
      proto::RecordVersion& active = *message.add_active();
      active.set_type(type);
      active.set_version(version);
    }
    auto decoded = ledger::Genesis::decode(ledger::serialise_canonical(message));
    EXPECT_TRUE(decoded) << decoded.error().detail << " " << decoded.error().field;
    genesis = std::make_unique<ledger::Genesis>(std::move(*decoded));
    auto opened = ledger::Ledger::open(*genesis, state_, index_);
    EXPECT_TRUE(opened);
    chain = std::move(*opened);
  }

  ledger::ExecutedBlock execute(const crypto::Bytes& envelope) {
    auto body = ledger::Envelope::decode(envelope, genesis->chain_id());
    EXPECT_TRUE(body) << body.error().detail;
    const std::vector<bool> good = crypto::verify_batch((*body)->signature_jobs());
    EXPECT_TRUE(std::ranges::all_of(good, [](bool one) { return one; }));
    const ledger::Position& parent = chain->position();
    ledger::Block block;
    block.bodies = {*body};
    ledger::BlockHeader header;
    header.height = parent.height + 1;
    header.term = 1;
    header.parent = parent.block_hash;
    header.time_ms = ledger::block_time_ms(proto::CLOCK_SCRIPTED, parent.time_ms, 0, block.bodies);
    header.proposer = 1;
    EXPECT_LE(header.time_ms - parent.time_ms, ledger::kScriptedJumpMaxMs);
    block.frame = ledger::make_frame(header, {(*body)->body_hash()}, {}, genesis->chain_id(), node_key_);
    auto executed = chain->execute(block);
    EXPECT_TRUE(executed) << executed.error().detail;
    return std::move(*executed);
  }

  template <class Fields>
  Fields read(const ledger::SubjectKey& key) {
    auto subject = chain->subject(key);
    Fields fields;
    const bool read = subject && *subject && fields.ParseFromString((*subject)->fields);
    if (!read) fields.Clear();
    return fields;
  }

  GeneratedWorld world;
  std::unique_ptr<ledger::Genesis> genesis;
  std::unique_ptr<ledger::Ledger> chain;

 private:
  SigningKey node_key_ = SigningKey::generate();
  ledger::MemoryStorage state_;
  ledger::MemoryStorage index_;
};

GeneratorPlan plan_for(const ScriptedChain& chain, std::uint64_t seed) {
  return {.seed = seed,
          .scale_ppm = 20'000,
          .chain_id = chain.genesis->chain_id(),
          .notice_working_days = chain.genesis->message().parameters().notice_working_days(),
          .rules = chain.genesis->message().rules()};
}

// Provinces with certified assets, none of which has an agreement.
std::vector<std::string> dormant_provinces(const ledger::Ledger& chain) {
  constexpr std::size_t kAll = 10'000;
  const ledger::Subjects agreements = chain.subjects("agreement/", "", kAll).value();
  std::set<ledger::SubjectKey> used;
  for (const auto& [key, subject] : agreements) {
    proto::AgreementState agreement;
    if (std::ranges::count(key, '/') == 1 && agreement.ParseFromString(subject.fields))
      used.insert("asset/" + crypto::to_hex(crypto::as_bytes(agreement.product())));
  }
  const ledger::Subjects assets = chain.subjects("asset/", "", kAll).value();
  std::map<std::string, bool> in_use;
  for (const auto& [key, subject] : assets) {
    proto::AssetState asset;
    if (asset.ParseFromString(subject.fields) && asset.status() == proto::ASSET_STATUS_CERTIFIED)
      in_use[asset.description().region().substr(0, 2)] |= used.contains(key);
  }
  std::vector<std::string> dormant;
  for (const auto& [province, is_used] : in_use) {
    if (!is_used) dormant.push_back(province);
  }
  return dormant;
}

struct Generated {
  std::uint32_t rules;
  std::uint64_t seed;
};
void PrintTo(const Generated& what, std::ostream* out) {
  *out << "rules " << what.rules << ", seed " << what.seed;
}

class GeneratedYearTest : public testing::TestWithParam<Generated> {};

TEST_P(GeneratedYearTest, comes_out_as_its_truth_says) {
  ScriptedChain chain(GetParam().rules);
  auto year = generate_year(plan_for(chain, GetParam().seed), chain.world);
  ASSERT_TRUE(year) << year.error().detail;
  const GeneratorTruth& truth = year->truth;
  std::int64_t shared_minor = 0;
  for (const auto& payee : truth.income) shared_minor += payee.second;
  EXPECT_EQ(shared_minor, truth.settled_minor - truth.refunded_minor);
  const auto stories_minor = static_cast<std::int64_t>(year->truth.counts["story_sales_minor"]);
  EXPECT_EQ(truth.settled_minor - stories_minor, 8'400'000'000);  // 4.2 bn yuan x 0.02

  std::size_t at = 0;
  for (const GeneratedEnvelope& envelope : year->envelopes) {
    const ledger::ExecutedBlock block = chain.execute(envelope.bytes);
    ASSERT_EQ(block.outcomes.size(), envelope.records.size());
    EXPECT_EQ(block.time_ms, static_cast<std::uint64_t>(envelope.time_s) * 1000);
    for (const ledger::RecordOutcome& outcome : block.outcomes) {
      const ExpectedRecord& expected = truth.records[at++];
      ASSERT_EQ(outcome.record_id, expected.id);
      ASSERT_EQ(ledger::name(outcome.error.code), ledger::name(expected.outcome))
          << "record " << at << " of type " << expected.type << " " << expected.what << ": "
          << outcome.error.detail << " " << outcome.error.field;
    }
  }
  EXPECT_EQ(at, truth.records.size());

  for (const auto& [right, holders] : truth.holders) {
    Holders found;
    const auto table = chain.read<proto::RightState>(ledger::right_key(right.first, right.second));
    for (const proto::Holder& holder : table.holders()) found[holder.oid()] = holder.ppm();
    EXPECT_EQ(found, holders);
  }
  for (const GeneratedOrganisation& organisation : chain.world) {
    const auto expected = truth.income.find(organisation.oid);
    EXPECT_EQ(chain.read<proto::IncomeState>(ledger::income_key(organisation.oid, "CNY")).total_minor(),
              expected == truth.income.end() ? 0 : expected->second)
        << organisation.name;
  }
  for (const auto& [account, available_minor] : truth.accounts) {
    const ledger::Venue venue{account.second, "CNY"};
    EXPECT_EQ(chain
                  .read<proto::AccountState>(
                      ledger::account_key(ledger::AccountKind::kAvailable, account.first, venue))
                  .balance_minor(),
              available_minor)
        << account.first << " at " << account.second;
  }
  for (const auto& [exchange, balance_minor] : truth.banks) {
    const ledger::Venue venue{exchange, "CNY"};
    EXPECT_EQ(
        chain.read<proto::AccountState>(ledger::account_key(ledger::AccountKind::kBank, exchange, venue))
            .balance_minor(),
        balance_minor);
  }
  EXPECT_GT(truth.counts.at("contracts on the exchange"), 10U);
  for (const char* pattern : {"ring", "split", "dormant region"})
    EXPECT_FALSE(truth.hidden(pattern).empty()) << pattern;
  EXPECT_EQ(truth.hidden("dormant region"), dormant_provinces(*chain.chain));
}

INSTANTIATE_TEST_SUITE_P(Seeds, GeneratedYearTest,
                         testing::Values(Generated{1, 1}, Generated{1, 2}, Generated{1, 3}, Generated{1, 4},
                                         Generated{1, 5}, Generated{2, 1}, Generated{2, 2}, Generated{2, 3},
                                         Generated{2, 4}, Generated{2, 13}, Generated{3, 1}, Generated{3, 2},
                                         Generated{4, 1}, Generated{4, 2}, Generated{5, 1}));

TEST(GeneratedYear, is_the_same_for_the_same_seed_and_another_for_another) {
  ScriptedChain chain;
  GeneratedWorld first_world = seeded_world(kSeed);
  GeneratedWorld second_world = seeded_world(kSeed);
  GeneratedWorld third_world = seeded_world(kSeed);
  auto first = generate_year(plan_for(chain, 3), first_world);
  auto second = generate_year(plan_for(chain, 3), second_world);
  auto third = generate_year(plan_for(chain, 4), third_world);
  ASSERT_TRUE(first && second && third);
  ASSERT_EQ(first->envelopes.size(), second->envelopes.size());
  for (std::size_t at = 0; at < first->envelopes.size(); ++at)
    ASSERT_EQ(first->envelopes[at].bytes, second->envelopes[at].bytes);
  EXPECT_EQ(boost::json::serialize(truth_json(first->truth)),
            boost::json::serialize(truth_json(second->truth)));
  EXPECT_NE(first->envelopes.front().bytes, third->envelopes.front().bytes);
}

// Two draws in one call's arguments would come in another order with another compiler. What is signed differs
// from chain to chain; who does what and when does not.
TEST(GeneratedYear, is_the_same_whichever_compiler_built_it) {
  ScriptedChain chain;
  const auto year = generate_year(plan_for(chain, 3), chain.world);
  ASSERT_TRUE(year);
  crypto::Bytes diary;
  for (const GeneratedEnvelope& generated : year->envelopes) {
    const auto envelope = ledger::Envelope::decode(generated.bytes, chain.genesis->chain_id()).value();
    for (const ledger::SignedRecord& record : envelope->records()) {
      crypto::put_u16be(diary, static_cast<std::uint16_t>(record.fields.type()));
      crypto::put_u64be(diary, record.fields.created_at_ms());
      crypto::put_u64be(diary, record.fields.body().size());
      crypto::put_bytes(diary, record.fields.author());
    }
  }
  EXPECT_EQ(crypto::to_hex(crypto::sha256(diary).view()),
            "137e3c0174763855abce51ef1d1d9dfb8e6718954cdeca14dec30e83e598ddd9");
}

// What is hidden in the data is what the audit points at.
TEST(GeneratedYear, hides_deals_in_patterns_that_the_audit_sees) {
  std::size_t splits = 0;
  constexpr std::uint64_t kYears = 4;
  for (std::uint64_t seed = soaks() ? 1 : kYears; seed <= kYears; ++seed) {
    ScriptedChain chain;
    GeneratorPlan plan = plan_for(chain, seed);
    if (seed == 4) plan.scale_ppm = 100'000;  // several of each, among the same organisations
    auto year = generate_year(plan, chain.world);
    ASSERT_TRUE(year);
    const auto rule = ledger::make_trade_patterns();
    ledger::AuditFindings findings;
    ledger::ExecutedBlock genesis;
    genesis.log_size = chain.chain->position().log.size();
    ASSERT_TRUE(ledger::testing::tell_rules(*chain.chain, genesis, {rule.get()}, findings));
    std::map<std::uint64_t, std::string> records;  // by entry
    for (const GeneratedEnvelope& envelope : year->envelopes) {
      const ledger::ExecutedBlock block = chain.execute(envelope.bytes);
      for (const ledger::RecordOutcome& outcome : block.outcomes)
        records[outcome.log_index] = crypto::to_hex(outcome.record_id.view());
      ASSERT_TRUE(ledger::testing::tell_rules(*chain.chain, block, {rule.get()}, findings));
    }
    rule->finish(*chain.chain, findings);
    std::map<std::string, std::vector<std::string>> seen;
    for (const ledger::AuditFinding& one : findings.observed().kept)
      seen[one.rule].push_back(records[*one.entry]);
    std::vector<std::string> hidden = year->truth.hidden("split");
    std::ranges::sort(hidden);
    std::ranges::sort(seen["split"]);
    EXPECT_EQ(seen["split"], hidden) << "seed " << seed;
    splits += seen["split"].size();
  }
  EXPECT_GE(splits, soaks() ? kYears : 2U);
}

TEST(GeneratedYear, has_a_truth_that_is_read_back_as_it_was_written) {
  ScriptedChain chain;
  auto year = generate_year(plan_for(chain, 3), chain.world);
  ASSERT_TRUE(year);
  const boost::json::object written = truth_json(year->truth);
  auto read = truth_from_json(written);
  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(truth_json(*read), written);
  EXPECT_EQ(read->moves, year->truth.moves);
  EXPECT_FALSE(truth_from_json(boost::json::object{{"format", "circula-truth-2"}}));
  EXPECT_FALSE(truth_from_json(boost::json::array{}));
  boost::json::object incomplete = written;
  incomplete.erase("refunded_minor");
  EXPECT_FALSE(truth_from_json(incomplete));
}

TEST(GeneratedYear, has_every_kind_of_step_and_of_failure) {
  ScriptedChain chain;
  auto year = generate_year(plan_for(chain, 1), chain.world);
  ASSERT_TRUE(year);
  std::set<int> steps;
  std::set<std::string> extras;
  std::set<std::uint16_t> types;
  for (const GeneratedEnvelope& envelope : year->envelopes) {
    auto body = ledger::Envelope::decode(envelope.bytes, chain.genesis->chain_id());
    ASSERT_TRUE(body);
    for (const ledger::SignedRecord& record : (*body)->records()) {
      types.insert(static_cast<std::uint16_t>(record.fields.type()));
      proto::Agreement agreement;
      if (record.fields.type() != 26 || !agreement.ParseFromString(record.fields.body())) continue;
      for (const proto::AgreementStep& step : agreement.register_().terms().steps()) {
        steps.insert(step.kind_case());
        for (const proto::SplitPayee& payee : step.split().payees()) {
          if (payee.has_cap()) extras.insert("cap");
          if (payee.has_advance()) extras.insert("advance");
          if (payee.has_withhold()) extras.insert("withhold");
        }
      }
    }
  }
  EXPECT_EQ(steps, (std::set<int>{1, 2, 3, 4, 5, 6, 7}));
  EXPECT_EQ(extras, (std::set<std::string>{"advance", "cap", "withhold"}));
  EXPECT_EQ(types, (std::set<std::uint16_t>{1, 2, 6, 8, 11, 14, 15, 16, 17, 18, 19, 20, 22, 23, 24, 26, 28,
                                            29, 39}));
  std::set<std::string> codes;
  for (const ExpectedRecord& record : year->truth.records) codes.insert(std::string(name(record.outcome)));
  for (const char* code :
       {"E_NO_RIGHT",   "E_PPM",         "E_POLICY",         "E_ROLE",          "E_NOTICE",
        "E_SHARE_SUM",  "E_SETTLED",     "E_REFUND_EXCEEDS", "E_CLOSED",        "E_DUP_CONTENT",
        "E_NOT_FUNDED", "E_BANK_REF",    "E_ALREADY_LISTED", "E_PRICE_CHANGED", "E_ORG_EXISTS",
        "E_KEY_REUSED", "E_INPUT_BASIS", "E_SCHEDULE_SUM",   "E_HOLD_EXISTS",   "E_NOT_DELIVERED",
        "E_FUNDS"})
    EXPECT_TRUE(codes.contains(code)) << code;
}

TEST(GeneratedYear, has_distinct_names_and_round_figures_when_the_vocabulary_repeats) {
  ScriptedChain chain(2);
  GeneratorPlan plan = plan_for(chain, 1);
  plan.scale_ppm = 40'000;
  const auto year = generate_year(plan, chain.world);
  ASSERT_TRUE(year);
  for (const GeneratedEnvelope& envelope : year->envelopes) (void)chain.execute(envelope.bytes);

  std::set<std::string> names, titles;
  for (const GeneratedOrganisation& organisation : chain.world) {
    EXPECT_TRUE(names.insert(organisation.name).second) << organisation.name;
    EXPECT_TRUE(organisation.admitted_by.empty() || organisation.name.ends_with("(demo)"));
  }
  const ledger::Subjects listings = chain.chain->subjects("listing/", "", 1'000).value();
  for (const auto& [key, subject] : listings) {
    const auto listing = chain.read<proto::ListingState>(key);
    EXPECT_EQ(listing.price_minor() % 25'000, 0) << key;
    titles.insert(
        chain.read<proto::ProductState>("product/" + crypto::to_hex(crypto::as_bytes(listing.product())))
            .title());
  }
  EXPECT_EQ(titles.size(), 60U);
  for (const auto& [right, holders] : year->truth.holders) {
    for (const auto& [oid, ppm] : holders) EXPECT_EQ(ppm % 50'000, 0U) << oid;
  }
}

TEST(GeneratedYear, has_the_same_exchange_balances_with_the_records_of_rules_3) {
  ScriptedChain before(2), after(3);
  const auto plain = generate_year(plan_for(before, 1), before.world);
  const auto governed = generate_year(plan_for(after, 1), after.world);
  ASSERT_TRUE(plain && governed);
  EXPECT_TRUE(plain->truth.hidden("attestation").empty());
  EXPECT_FALSE(governed->truth.hidden("attestation").empty());
  EXPECT_GT(governed->truth.counts.at("guest_deals"), 0U);
  // With clearing, admitted buyers take each other's places. The parties to a story have additional sales.
  const auto in_stories = governed->truth.hidden("story_parties");
  const auto compared = [&](auto accounts) {
    std::erase_if(accounts, [&](const auto& account) {
      if (std::ranges::count(in_stories, account.first.first) != 0) return true;
      const GeneratedOrganisation* owner = find_oid(after.world, account.first.first);
      return owner != nullptr && owner->is(proto::ORG_KIND_BUYER) && !owner->admitted_by.empty();
    });
    return accounts;
  };
  EXPECT_FALSE(compared(plain->truth.accounts).empty());
  EXPECT_EQ(compared(governed->truth.accounts), compared(plain->truth.accounts));
}

TEST(GeneratedYear, leaves_drafts_that_succeed_once_they_are_signed) {
  ScriptedChain chain(ledger::kNewestRules);
  const auto year = generate_year(plan_for(chain, 3), chain.world);
  ASSERT_TRUE(year);
  for (const GeneratedEnvelope& envelope : year->envelopes) (void)chain.execute(envelope.bytes);
  std::size_t drafts = 0;
  const ledger::Subjects approvals = chain.chain->subjects("approval/", "", 100).value();
  for (const auto& [key, subject] : approvals) {
    const auto approval = chain.read<proto::ApprovalState>(key);
    if (approval.status() != proto::APPROVAL_STATUS_OPEN) continue;
    std::vector<const SigningKey*> keys;
    for (const proto::ApprovalSigner& signer : approval.signers()) {
      for (const SigningKey& own : find_oid(chain.world, signer.oid())->keys) {
        if (own.public_key().text() == signer.public_key()) keys.push_back(&own);
      }
    }
    const crypto::Bytes draft(approval.draft().begin(), approval.draft().end());
    const auto block = chain.execute(ledger::seal_envelope(chain.genesis->chain_id(), {draft}, keys));
    EXPECT_EQ(block.outcomes.at(0).error.code, ledger::Code::E_OK) << block.outcomes.at(0).error.detail;
    ++drafts;
  }
  EXPECT_EQ(drafts, 8U);
}

TEST(GeneratedYear, has_each_document_in_a_record_that_its_author_signed) {
  ScriptedChain chain(3);
  const auto year = generate_year(plan_for(chain, 3), chain.world);
  ASSERT_TRUE(year);
  ASSERT_FALSE(year->documents.empty());
  std::multimap<std::string, std::string> bodies;  // by key
  for (const GeneratedEnvelope& generated : year->envelopes) {
    const auto envelope = ledger::Envelope::decode(generated.bytes, chain.genesis->chain_id()).value();
    for (const ledger::SignedRecord& record : envelope->records()) {
      bodies.emplace(record.fields.author(), record.fields.body());
      for (const std::string& signer : record.fields.signers()) bodies.emplace(signer, record.fields.body());
    }
  }
  for (const GeneratedDocument& document : year->documents) {
    const std::string digest(crypto::sha256(document.content).text());
    const auto has_signed = [&](const SigningKey& key) {
      const auto [first, last] = bodies.equal_range(std::string(key.public_key().text()));
      return std::any_of(first, last,
                         [&](const auto& row) { return row.second.find(digest) != std::string::npos; });
    };
    EXPECT_TRUE(std::ranges::any_of(find_oid(chain.world, document.author)->keys, has_signed))
        << document.content;
  }
}

// The provider's home page used to open on a month with a guarantee payment and hardly a sale.
TEST(GeneratedYear, ends_with_a_positive_month_for_every_seller_of_the_demo) {
  ScriptedChain chain(3);
  GeneratorPlan plan = plan_for(chain, 1);
  plan.language = Language::kChinese;
  const auto year = generate_year(plan, chain.world);
  ASSERT_TRUE(year);
  const auto income = [&](const char* member) {
    const std::string& oid = find_named(chain.world, member)->oid;
    return chain.read<proto::IncomeState>(ledger::income_key(oid, "CNY")).total_minor();
  };
  const ledger::Seconds july = ledger::start_of_day(ledger::day_number({2023, 7, 1}));
  std::map<const char*, std::int64_t> before;
  for (const GeneratedEnvelope& envelope : year->envelopes) {
    if (before.empty() && envelope.time_s >= july) {
      for (const char* member : {"provider", "vendor-b", "merchant", "broker"})
        before[member] = income(member);
    }
    (void)chain.execute(envelope.bytes);
  }
  for (const auto& [member, minor] : before) EXPECT_GT(income(member), minor) << member;
}

TEST(GeneratedYear, gives_each_chinese_listing_a_chinese_title_terms_and_a_sample_table) {
  ScriptedChain chain(3);
  GeneratorPlan plan = plan_for(chain, 3);
  plan.language = Language::kChinese;
  const auto year = generate_year(plan, chain.world);
  ASSERT_TRUE(year);
  for (const GeneratedEnvelope& envelope : year->envelopes) (void)chain.execute(envelope.bytes);
  std::map<std::string, std::string> documents;
  for (const GeneratedDocument& document : year->documents)
    documents.emplace(crypto::sha256(document.content).text(), document.content);

  const ledger::Subjects listings = chain.chain->subjects("listing/", "", 1'000).value();
  EXPECT_EQ(listings.size(), 35U);
  for (const auto& [key, subject] : listings) {
    const auto listing = chain.read<proto::ListingState>(key);
    const auto product = chain
                             .read<proto::ProductVersionState>(
                                 "product/" + crypto::to_hex(crypto::as_bytes(listing.product())) + "/1")
                             .description();
    EXPECT_TRUE(std::ranges::none_of(product.title(), [](char c) { return c >= 'a' && c <= 'z'; }))
        << product.title();
    EXPECT_TRUE(documents.at(listing.offer().digest()).starts_with("挂牌交易条款"));
    const auto table = boost::json::parse(documents.at(product.schema().digest()));
    const auto& rows = table.at("data").as_array();
    EXPECT_EQ(rows.size(), 6U) << product.title();
    for (const auto& row : rows)
      EXPECT_EQ(row.as_array().size(), table.at("schema").at("fields").as_array().size()) << product.title();
  }
}

// What titles have since rules 2, of each at least one.
TEST(GeneratedYear, has_every_kind_of_title) {
  ScriptedChain chain(2);
  const auto year = generate_year(plan_for(chain, 1), chain.world);
  ASSERT_TRUE(year);
  for (const char* label : {"shared data", "lapsed title", "objection upheld", "objection refused", "licence",
                            "licence taken back", "frozen title"})
    EXPECT_FALSE(year->truth.hidden(label).empty()) << label;
  for (const char* code : {"E_FROZEN", "E_OBJECTION_OPEN", "E_DUP_CONTENT", "E_EXCLUSIVE"})
    EXPECT_TRUE(year->truth.attempts().contains(code)) << code;
}

}  // namespace
}  // namespace circula::cli
