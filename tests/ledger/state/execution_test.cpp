#include <gtest/gtest.h>

#include "crypto/hash.h"
#include "ledger/members/clock.pb.h"
#include "ledger/state/state_rows.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger {
namespace {

using testing::kKey;
using testing::kOrg;
using testing::RecordSpec;
using testing::registration;
using testing::spec;
using testing::TestChain;

TEST(Execution, genesis_makes_one_entry_and_its_block_entry) {
  TestChain chain;
  EXPECT_EQ(chain.ledger().position().log.size(), 2U);
  EXPECT_TRUE(chain.read<proto::OrgState>(org_key(chain.oid("exchange"))).has_value());
  EXPECT_EQ(chain.read<proto::Configuration>(config_key("voters"))->members_size(), 1);
}

TEST(Execution, an_exchange_admits_an_organisation) {
  TestChain chain;
  const std::string oid = testing::test_oid(500);
  EXPECT_EQ(name(chain.submit(spec("exchange", kOrg, registration(chain, "newcomer", oid))).code), "E_OK");
  EXPECT_EQ(chain.read<proto::OrgState>(org_key(oid))->admitted_by(), chain.oid("exchange"));
  EXPECT_EQ(name(chain.submit(spec("exchange", kOrg, registration(chain, "newcomer", oid))).code),
            "E_ORG_EXISTS");
}

TEST(Execution, only_an_exchange_admits) {
  TestChain chain;
  const auto body = registration(chain, "newcomer", testing::test_oid(500));
  EXPECT_EQ(name(chain.submit(spec("provider", kOrg, body)).code), "E_ROLE");
}

TEST(Execution, a_record_with_an_unknown_key_leaves_an_entry_and_no_effect_but_its_spent_id) {
  TestChain chain;
  const std::string oid = testing::test_oid(500);
  EXPECT_EQ(name(chain.submit(spec("nobody", kOrg, registration(chain, "newcomer", oid))).code),
            "E_KEY_UNKNOWN");
  EXPECT_FALSE(chain.read<proto::OrgState>(org_key(oid)).has_value());
}

// What the author had written was quoted in a text that protobuf writes and does not read again: with that
// row of index/ all proofs, audits and snapshots failed that needed its neighbours.
TEST(Execution, a_record_that_expects_no_text_leaves_an_entry_that_can_be_read) {
  TestChain chain;
  RecordSpec one = spec("exchange", kOrg, registration(chain, "newcomer", testing::test_oid(500)));
  one.expects["\xff\x1b"] = 1;
  const Error outcome = chain.submit(one);
  EXPECT_EQ(name(outcome.code), "E_REF");
  const std::uint64_t index = chain.ledger().position().log.size() - 2;
  const auto row = chain.ledger().index().entry(index);
  ASSERT_TRUE(row && *row) << row.error().detail;
  EXPECT_EQ((*row)->error_detail(), "?? is not a valid subject");
}

TEST(Execution, an_id_is_spent_once_whatever_its_outcome) {
  TestChain chain;
  const EnvelopePtr body =
      chain.envelope({spec("provider", kOrg, registration(chain, "n", testing::test_oid(500)))});
  EXPECT_EQ(name(chain.execute({body}).outcomes[0].error.code), "E_ROLE");
  EXPECT_EQ(name(chain.execute({body}).outcomes[0].error.code), "E_REPLAY");
}

TEST(Execution, of_two_records_with_one_id_in_one_block_the_first_counts) {
  TestChain chain;
  const RecordSpec one = spec("exchange", kOrg, registration(chain, "n", testing::test_oid(500)));
  const Bytes record = chain.record_bytes(one);
  const auto seal = [&](const std::vector<Bytes>& records) {
    return *Envelope::decode(seal_envelope(chain.genesis().chain_id(), records, {&chain.key("exchange")}),
                             chain.genesis().chain_id());
  };
  const ExecutedBlock executed = chain.execute({seal({record}), seal({record, record})});
  EXPECT_EQ(name(executed.outcomes[0].error.code), "E_OK");
  EXPECT_EQ(name(executed.outcomes[1].error.code), "E_REPLAY");
  EXPECT_EQ(name(executed.outcomes[2].error.code), "E_REPLAY");
}

TEST(Execution, time_is_decided_first_and_spends_nothing) {
  TestChain chain;
  RecordSpec late = spec("exchange", kOrg, registration(chain, "n", testing::test_oid(500)));
  late.created_at_ms = static_cast<std::int64_t>(chain.time_ms() - 7200'000);
  EXPECT_EQ(name(chain.submit(late).code), "E_EXPIRED");

  RecordSpec early = late;
  early.created_at_ms = static_cast<std::int64_t>(chain.time_ms() + 300'001);
  const EnvelopePtr body = chain.envelope({early});
  EXPECT_EQ(name(chain.execute({body}).outcomes[0].error.code), "E_EARLY");
  chain.advance_ms(1);
  EXPECT_EQ(name(chain.execute({body}).outcomes[0].error.code), "E_OK");

  RecordSpec eternal = late;
  eternal.created_at_ms = -1;
  eternal.lifetime_ms = 31ULL * 24 * 3600 * 1000;
  EXPECT_EQ(name(chain.submit(eternal).code), "E_TIME");
}

// A rule may answer E_TIME for a date in its body. That is a decision and spends the id, unlike a record that
// is itself out of time.
TEST(Execution, a_rule_that_finds_a_date_wrong_spends_the_id) {
  TestChain chain;
  proto::Key add;
  add.mutable_add()->set_public_key(std::string(chain.key("new").public_key().text()));
  add.mutable_add()->set_usage(proto::KEY_USAGE_FINANCE);
  add.mutable_add()->set_not_after_s(1);
  const EnvelopePtr body = chain.envelope({spec("provider", kKey, add)});
  EXPECT_EQ(name(chain.execute({body}).outcomes[0].error.code), "E_TIME");
  EXPECT_EQ(name(chain.execute({body}).outcomes[0].error.code), "E_REPLAY");
}

TEST(Execution, an_expected_version_that_has_passed_is_a_conflict) {
  TestChain chain;
  proto::Org update;
  update.mutable_update()->set_oid(chain.oid("provider"));
  update.mutable_update()->mutable_profile()->set_name("provider, renamed");
  RecordSpec one = spec("provider", kOrg, update);
  one.expects[org_key(chain.oid("provider"))] = 1;
  const auto done = chain.execute({chain.envelope({one})}).outcomes[0];
  EXPECT_EQ(name(done.error.code), "E_OK");
  const Error conflict = chain.submit(one);
  EXPECT_EQ(name(conflict.code), "E_CONFLICT");
  EXPECT_EQ(conflict.detail.text(),
            org_key(chain.oid("provider")) +
                " is at version 2, but the record expects version 1; it last changed in entry " +
                std::to_string(done.log_index));
}

// Who signed is judged first, then what the author expects, then what the record refers to.
TEST(Execution, what_the_author_saw_is_checked_after_who_signed_and_before_the_rest) {
  TestChain chain;
  proto::Org update;
  update.mutable_update()->set_oid(chain.oid("provider"));
  update.mutable_update()->mutable_profile()->set_name("provider, renamed");
  RecordSpec one = spec("provider.cdo", kOrg, update);
  one.expects[org_key(chain.oid("provider"))] = 9;
  EXPECT_EQ(name(chain.submit(one).code), "E_POLICY");
  update.mutable_update()->mutable_profile()->set_parent(testing::test_oid(999));
  one.body = serialise_canonical(update);
  one.author = "provider";
  EXPECT_EQ(name(chain.submit(one).code), "E_CONFLICT");
  one.expects[org_key(chain.oid("provider"))] = 1;
  EXPECT_EQ(name(chain.submit(one).code), "E_NOT_FOUND");
}

TEST(Execution, expectations_name_only_what_the_record_touches) {
  TestChain chain;
  proto::Org update;
  update.mutable_update()->set_oid(chain.oid("provider"));
  update.mutable_update()->mutable_profile()->set_name("provider, renamed");
  RecordSpec one = spec("provider", kOrg, update);
  one.expects[org_key(chain.oid("buyer"))] = 1;
  EXPECT_EQ(name(chain.submit(one).code), "E_REF");
}

TEST(Execution, a_revoked_key_is_refused_later_in_the_same_block) {
  TestChain chain;
  proto::Key revoke;
  revoke.mutable_revoke()->set_public_key(std::string(chain.key("provider.cdo").public_key().text()));
  proto::Org update;
  update.mutable_update()->set_oid(chain.oid("provider"));
  update.mutable_update()->mutable_profile()->set_name("x");
  const ExecutedBlock executed = chain.execute({chain.envelope({spec("provider", kKey, revoke)}),
                                                chain.envelope({spec("provider.cdo", kOrg, update)})});
  EXPECT_EQ(name(executed.outcomes[0].error.code), "E_OK");
  EXPECT_EQ(name(executed.outcomes[1].error.code), "E_KEY_REVOKED");
}

TEST(Execution, the_last_officer_key_stays) {
  TestChain chain;
  proto::Key revoke;
  revoke.mutable_revoke()->set_public_key(std::string(chain.key("provider").public_key().text()));
  EXPECT_EQ(name(chain.submit(spec("provider", kKey, revoke)).code), "E_LAST_KEY");
}

TEST(Execution, a_suspended_organisation_originates_nothing) {
  TestChain chain;
  const std::string oid = testing::test_oid(500);
  (void)chain.submit(spec("exchange", kOrg, registration(chain, "n", oid)));
  proto::Org suspend;
  suspend.mutable_suspend()->set_oid(oid);
  EXPECT_EQ(name(chain.submit(spec("exchange-2", kOrg, suspend)).code), "E_SCOPE");
  EXPECT_EQ(name(chain.submit(spec("exchange", kOrg, suspend)).code), "E_OK");
  if (chain.ledger().rules().has(Feature::kLocalSuspensions))
    testing::require_ok(chain.submit(spec("regulator", kOrg, suspend)));
  proto::Org update;
  update.mutable_update()->set_oid(oid);
  update.mutable_update()->mutable_profile()->set_name("x");
  EXPECT_EQ(name(chain.submit(spec("n", kOrg, update)).code), "E_ORG_SUSPENDED");
}

TEST(Execution, replay_from_genesis_gives_the_same_roots) {
  TestChain chain;
  for (unsigned number = 0; number < 300; ++number) {
    (void)chain.submit(
        spec("exchange", kOrg,
             registration(chain, "n" + std::to_string(number), testing::test_oid(500 + number))));
  }
  MemoryStorage state;
  MemoryStorage index;
  const auto again = chain.replay(state, index);
  EXPECT_EQ(again->state_root(), chain.ledger().state_root());
  EXPECT_EQ(again->position().log.root(), chain.ledger().position().log.root());
}

TEST(Execution, opens_again_where_it_was_flushed_and_takes_the_blocks_after_it) {
  TestChain chain;
  (void)chain.submit(spec("exchange", kOrg, registration(chain, "a", testing::test_oid(500))));
  chain.reopen();
  EXPECT_EQ(chain.ledger().position().height, 1U);
  EXPECT_EQ(name(chain.submit(spec("exchange", kOrg, registration(chain, "b", testing::test_oid(501)))).code),
            "E_OK");
}

// index/ is flushed first, and the crash comes before state/ is.
TEST(Execution, executes_a_block_again_that_only_the_index_has) {
  TestChain chain;
  const auto newcomer = registration(chain, "newcomer", testing::test_oid(500));
  ASSERT_EQ(name(chain.submit(spec("exchange", kOrg, newcomer)).code), "E_OK");
  MemoryStorage state;
  MemoryStorage index;
  auto ledger = Ledger::open(chain.genesis(), state, index).value();
  ASSERT_TRUE(ledger->flush());
  ASSERT_TRUE(ledger->execute(chain.blocks()[0]));
  state.fail(error(Code::E_STORAGE_FAILED, "the power is cut"));
  ASSERT_FALSE(ledger->flush());
  ledger.reset();
  state.repair();

  ledger = Ledger::open(chain.genesis(), state, index).value();
  ASSERT_EQ(ledger->position().height, 0U);
  ASSERT_EQ(ledger->index().height().value(), 1U);
  ASSERT_TRUE(ledger->execute(chain.blocks()[0]));
  EXPECT_EQ(ledger->position().log.root(), chain.ledger().position().log.root());
  EXPECT_EQ(ledger->state_root(), chain.ledger().state_root());
}

TEST(Execution, a_scripted_clock_follows_the_records) {
  TestChain chain({.clock = proto::CLOCK_SCRIPTED});
  proto::ClockMove move;
  move.set_to_ms(chain.time_ms() + 86'400'000);
  RecordSpec one = spec("exchange", 39, move);
  one.created_at_ms = static_cast<std::int64_t>(move.to_ms());
  EXPECT_EQ(name(chain.submit(one).code), "E_OK");
  EXPECT_EQ(chain.ledger().position().time_ms, move.to_ms());
}

TEST(Execution, a_scripted_clock_is_moved_by_an_exchange_to_the_time_of_its_record) {
  TestChain chain({.clock = proto::CLOCK_SCRIPTED});
  proto::ClockMove move;
  move.set_to_ms(chain.time_ms());
  EXPECT_EQ(name(chain.submit(spec("provider", 39, move)).code), "E_ROLE");
  move.set_to_ms(chain.time_ms() + 1);
  EXPECT_EQ(name(chain.submit(spec("exchange", 39, move)).code), "E_TIME");
}

// The ids of spent records are rows of state/: they would grow for ever.
TEST(Execution, spent_ids_go_when_their_hour_has_passed) {
  TestChain chain;
  const auto envelope =
      chain.envelope({spec("exchange", kOrg, registration(chain, "a", testing::test_oid(500)))});
  (void)chain.execute({envelope});
  const auto is_spent = [&] { return chain.ledger().is_spent(*envelope, chain.time_ms()).value(); };
  EXPECT_TRUE(is_spent());
  chain.advance_ms(3'600'000);
  (void)chain.execute({});
  EXPECT_TRUE(is_spent()) << "it may still come again";
  chain.advance_ms(2 * 3'600'000);
  // Rows are removed once every 256 log entries.
  for (int block = 0; block < 256; ++block) (void)chain.execute({});
  EXPECT_FALSE(is_spent());
}

// Ids go with their hour, from memory and from state/. One that went too early, or that memory lacked after a
// restart, could be spent twice.
TEST(Execution, an_id_is_spent_for_as_long_as_its_record_lives) {
  TestChain chain;
  for (const unsigned after_edge : {0U, 1U, 2U}) {
    const std::uint64_t edge_ms = (chain.time_ms() / 3'600'000 + 2) * 3'600'000;
    RecordSpec one =
        spec("exchange", kOrg,
             registration(chain, "n" + std::to_string(after_edge), testing::test_oid(500 + after_edge)));
    one.lifetime_ms = edge_ms + after_edge - 1 - chain.time_ms();
    const EnvelopePtr body = chain.envelope({one});
    const auto again = [&] { return name(chain.execute({body}).outcomes[0].error.code); };
    EXPECT_EQ(again(), "E_OK");
    chain.reopen();
    EXPECT_EQ(again(), "E_REPLAY") << after_edge;
    chain.advance_ms(one.lifetime_ms - 1);
    (void)chain.execute({});
    EXPECT_EQ(again(), "E_REPLAY") << after_edge;
    chain.reopen();
    EXPECT_EQ(again(), "E_REPLAY") << after_edge;
    chain.advance_ms(1);
    EXPECT_EQ(again(), "E_EXPIRED") << after_edge;
  }
}

// Who sends one again gets the answer of then. Only what is in time and spent nothing is not looked for.
TEST(Execution, an_envelope_that_was_listed_is_known_for_ever) {
  TestChain chain;
  const auto envelope = [&](unsigned number, std::uint64_t age_ms) {
    RecordSpec one =
        spec("exchange", kOrg, registration(chain, "n" + std::to_string(number), testing::test_oid(number)));
    one.created_at_ms = static_cast<std::int64_t>(chain.time_ms() - age_ms);
    return chain.envelope({one});
  };
  const EnvelopePtr decided = envelope(500, 0);
  const EnvelopePtr expired = envelope(501, 3'600'000);
  const EnvelopePtr never = envelope(502, 0);
  const ExecutedBlock executed = chain.execute({decided, expired});
  EXPECT_EQ(name(executed.outcomes[0].error.code), "E_OK");
  EXPECT_EQ(name(executed.outcomes[1].error.code), "E_EXPIRED");
  for (int hour = 0; hour < 4; ++hour) {
    for (int restart = 0; restart < 2; ++restart) {
      EXPECT_TRUE(chain.ledger().is_listed(*decided).value()) << hour;
      EXPECT_TRUE(chain.ledger().is_listed(*expired).value()) << hour;
      EXPECT_FALSE(chain.ledger().is_listed(*never).value()) << hour;
      chain.reopen();
    }
    chain.advance_ms(3'600'000);
    (void)chain.execute({});
  }
}

TEST(State, looks_for_spent_ids_on_the_disk_only_when_memory_cannot_tell) {
  MemoryStorage storage;
  const auto id = [](std::uint32_t hour, std::uint8_t number) {
    return SpentId{hour, crypto::sha256(ByteView(&number, 1))};
  };
  StateChanges changes;
  for (const std::uint32_t hour : {100U, 101U}) {
    for (std::uint8_t number = 0; number < 3; ++number) changes.spent[id(hour, number)] = number;
  }
  auto state = State::open(storage, {.spent_in_memory_max = 4}).value();  // room for one hour
  state->publish(changes, Position{0, 0, 100ULL * 3'600'000, {}, {}});
  ASSERT_TRUE(state->flush());
  for (int restart = 0; restart < 2; ++restart) {
    for (const auto& [spent, log_index] : changes.spent) EXPECT_TRUE(state->is_spent(spent).value());
    EXPECT_FALSE(state->is_spent(id(100, 3)).value());
    storage.fail(error(Code::E_STORAGE_FAILED, "a bad sector"));
    EXPECT_FALSE(state->is_spent(id(100, 3))) << "the hour that ends first is given up";
    EXPECT_FALSE(state->is_spent(id(101, 3)).value());
    storage.repair();
    state = State::open(storage, {.spent_in_memory_max = 4}).value();
  }
  EXPECT_TRUE(State::open(storage, {.spent_in_memory_max = 2}).value()->may_be_spent(id(101, 3)))
      << "not even one hour has room";
}

TEST(State, knows_each_spent_id_before_and_while_it_reads_them_ahead) {
  MemoryStorage storage;
  const auto id = [](std::uint32_t number) {
    return SpentId{100 + number % 2, crypto::sha256(std::to_string(number))};
  };
  std::uint32_t spent = 0;
  auto state = State::open(storage).value();
  const auto spend = [&](std::uint32_t count) {
    StateChanges changes;
    for (; count > 0; --count) changes.spent[id(spent++)] = 0;
    state->publish(changes, Position{0, 0, 100ULL * 3'600'000, {}, {}});
  };
  spend(10'000);
  ASSERT_TRUE(state->flush());
  state = State::open(storage).value();
  EXPECT_TRUE(state->may_be_spent(id(20'000))) << "the start has not read them all";
  do {
    spend(10);
    for (std::uint32_t number = 0; number < spent + 10; ++number)
      ASSERT_EQ(state->is_spent(id(number)).value(), number < spent) << number;
  } while (state->read_ahead().value());
  EXPECT_FALSE(state->may_be_spent(id(20'000)));
}

// That of the next block, which is in this hour and has so many entries.
Position position_after(const State& state, std::uint32_t hour, std::uint32_t entries) {
  Position position = state.position().value_or(Position());
  position.time_ms = hour * 3'600'000ULL;
  for (; entries > 0; --entries) position.log.append({});
  return position;
}

// How many ids state/ has after each block, when 1,000 have expired at once and blocks spend so many new ones.
std::vector<std::size_t> ids_after_an_hour(const std::vector<std::uint32_t>& blocks) {
  MemoryStorage storage;
  const auto state = State::open(storage).value();
  std::uint32_t spent = 0;
  const auto spend = [&](std::uint32_t hour, std::uint32_t count) {
    StateChanges changes;
    while (changes.spent.size() < count) changes.spent[{hour, crypto::sha256(std::to_string(spent++))}] = 0;
    state->publish(changes, position_after(*state, hour, count));
    EXPECT_TRUE(state->flush());
    std::size_t ids = 0;
    EXPECT_TRUE(storage.scan(KeyRange::prefix(row_tag(kSpentRows)), Direction::kForward,
                             [&](ByteView, ByteView) { return ++ids > 0; }));
    return ids;
  };
  EXPECT_EQ(spend(100, 1'000), 1'000U);
  std::vector<std::size_t> ids;
  for (const std::uint32_t count : blocks) ids.push_back(spend(101, count));
  return ids;
}

TEST(State, drops_expired_ids_a_little_faster_than_it_spends_new_ones) {
  EXPECT_EQ(ids_after_an_hour({23, 1, 255, 257, 256, 256}),
            (std::vector<std::size_t>{1'023, 704, 959, 576, 792, 1'048}));
}

// A scan steps over each row that was removed, and the first block after a start took seconds for that. A row that
// nobody has removed shows here where the scan begins.
TEST(State, drops_ids_after_a_start_from_where_it_had_come) {
  MemoryStorage storage;
  const auto block_in = [&](std::uint32_t hour) {
    const auto state = State::open(storage).value();
    StateChanges changes;
    changes.secret = NodeSecret();
    changes.spent[{hour, crypto::sha256("an id")}] = 0;
    state->publish(changes, position_after(*state, hour, 256));
    ASSERT_TRUE(state->flush());
  };
  const auto has_row = [&](std::uint32_t hour) {
    return storage.get(spent_row_key({hour, crypto::sha256("an id")})).value().has_value();
  };
  block_in(100);
  block_in(101);
  EXPECT_FALSE(has_row(100));
  WriteBatch earlier;
  earlier.put(spent_row_key({99, crypto::sha256("an id")}), {});
  ASSERT_TRUE(storage.write(earlier));
  block_in(102);
  EXPECT_TRUE(has_row(99));
  EXPECT_FALSE(has_row(101));
  EXPECT_TRUE(has_row(102));
}

// One record expired on its way, and so spent nothing; the other was decided. A node that had skipped ahead
// took the envelope for new, kept it in its pool, and said that the leader kept it out.
TEST(Execution, an_envelope_is_spent_when_what_is_left_of_it_has_expired) {
  TestChain chain;
  RecordSpec short_lived = spec("exchange", kOrg, registration(chain, "a", testing::test_oid(500)));
  short_lived.lifetime_ms = 1'000;
  const EnvelopePtr envelope =
      chain.envelope({short_lived, spec("exchange", kOrg, registration(chain, "b", testing::test_oid(501)))});
  EXPECT_FALSE(chain.ledger().is_spent(*envelope, chain.time_ms() + 2'000).value()) << "nobody decided it";
  chain.advance_ms(2'000);
  const ExecutedBlock executed = chain.execute({envelope});
  EXPECT_EQ(name(executed.outcomes[0].error.code), "E_EXPIRED");
  EXPECT_EQ(name(executed.outcomes[1].error.code), "E_OK");
  EXPECT_TRUE(chain.ledger().is_spent(*envelope, chain.time_ms()).value());
  EXPECT_FALSE(chain.ledger().is_spent(*envelope, chain.time_ms() - 2'000).value()) << "one could still come";
}

TEST(Execution, the_clock_of_a_wall_chain_is_not_moved_by_hand) {
  TestChain chain;
  proto::ClockMove move;
  move.set_to_ms(chain.time_ms());
  EXPECT_EQ(name(chain.submit(spec("exchange", 39, move)).code), "E_TYPE");
}

TEST(Execution, every_entry_and_state_value_can_be_proven) {
  TestChain chain;
  for (unsigned number = 0; number < 300; ++number) {
    (void)chain.submit(
        spec("exchange", kOrg,
             registration(chain, "n" + std::to_string(number), testing::test_oid(500 + number))));
  }
  const crypto::CompactRange& log = chain.ledger().position().log;
  const auto hashes = chain.ledger().index().log_hashes();
  for (const std::uint64_t index :
       {std::uint64_t{0}, std::uint64_t{1}, std::uint64_t{255}, std::uint64_t{256}, log.size() - 1}) {
    const auto row = chain.ledger().index().entry(index);
    ASSERT_TRUE(row && *row);
    const auto path = crypto::prove_inclusion(*hashes, index, log.size());
    ASSERT_TRUE(path) << path.error().detail;
    EXPECT_TRUE(crypto::verify_inclusion(crypto::leaf_hash(crypto::as_bytes((*row)->entry())), index,
                                         log.size(), *path, log.root()));
  }
  const SubjectKey key = org_key(testing::test_oid(700));
  const auto answer = chain.ledger().prove(key);
  ASSERT_TRUE(answer && answer->value);
  EXPECT_TRUE(crypto::verify_member(chain.ledger().state_root(), key, *answer->value, answer->proof));
  const auto absent = chain.ledger().prove(org_key(testing::test_oid(999)));
  ASSERT_TRUE(absent && !absent->value);
  EXPECT_TRUE(crypto::verify_absent(chain.ledger().state_root(), absent->key, absent->proof));
}

}  // namespace
}  // namespace circula::ledger
