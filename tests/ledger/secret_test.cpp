// The secret of the nodes, from which blinds are made: all come to the same one, and nobody else sees it.
#include <gtest/gtest.h>

#include <set>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/snapshot.h"
#include "ledger/state/state_rows.h"
#include "tests/ledger/kept_text.h"
#include "tests/ledger/trade_deals.h"
#include "tests/paths.h"

namespace circula::ledger::testing {
namespace {

Effect effect_on(TestChain& chain, const SubjectKey& subject, std::uint64_t seq) {
  return decode_effect(chain.ledger().index().history(subject, seq, seq + 1).value().at(0).effect).value();
}

// The corpora pin the kinds of released rules.
TEST(Secret, hides_the_kinds_that_the_manual_does_not_list_as_public) {
  const std::string page = test::read_text(paths::source("docs/reference/records/common.md"));
  const std::size_t start = page.find("| The public |");
  ASSERT_NE(start, std::string::npos);
  const std::string listed = page.substr(start, page.find('\n', start) - start);
  for (const SubjectKindRow& row : subject_kinds()) {
    const bool is_listed = listed.find(fmt::format("`{}`", row.prefix)) != std::string::npos;
    EXPECT_EQ(row.audience == Audience::kEverybody, is_listed) << row.prefix;
    EXPECT_EQ(has_blind(row.kind), !is_listed && row.kind != SubjectKind::kReplay) << row.prefix;
  }
}

class SecretOfTrade : public TradeDeals {
 protected:
  SecretOfTrade() : TradeDeals(1) {}
  [[nodiscard]] Digest secret() { return chain_.ledger().secret().value().value(); }
  // As somebody comes to it who has all blocks.
  void expect_same_from_genesis() {
    MemoryStorage state, index;
    const auto again = chain_.replay(state, index);
    EXPECT_EQ(again->secret().value().value(), secret());
    EXPECT_EQ(again->state_root(), chain_.ledger().state_root());
    EXPECT_EQ(again->position().log.root(), chain_.ledger().position().log.root());
  }
};

TEST_F(SecretOfTrade, begins_with_the_step_and_is_the_same_for_all_nodes) {
  (void)contract();
  chain_.reopen();
  EXPECT_FALSE(chain_.ledger().secret());
  EXPECT_FALSE(chain_.state().get(row_tag(kSecretRow)).value()) << "the released program opens this state/";
  chain_.step_to_rules_2();
  const Digest begun = secret();
  tick();
  EXPECT_EQ(secret(), begun) << "a block without records adds nothing";
  chain_.reopen();
  EXPECT_EQ(secret(), begun);
  (void)contract();
  EXPECT_NE(secret(), begun);
  chain_.reopen();
  (void)contract();
  expect_same_from_genesis();
}

TEST_F(SecretOfTrade, is_missed_when_state_has_lost_it) {
  chain_.step_to_rules_2();
  chain_.reopen();
  WriteBatch batch;
  batch.remove(row_tag(kSecretRow));
  ASSERT_TRUE(chain_.state().write(batch));
  const auto opened = Ledger::open(chain_.genesis(), chain_.state(), chain_.index());
  ASSERT_FALSE(opened);
  EXPECT_EQ(opened.error().code, Code::E_STORAGE_CORRUPT) << "so that the node executes the chain again";
}

TEST_F(SecretOfTrade, gives_blinds_to_what_is_not_public) {
  chain_.step_to_rules_2();
  const ShortId id = contract();
  const SubjectKey account = account_key("avail", chain_.oid("buyer"), chain_.oid("exchange"), "CNY");
  chain_.fund("buyer", 5);
  EXPECT_TRUE(effect_on(chain_, contract_key(id), 0).blind);
  EXPECT_FALSE(effect_on(chain_, account, 0).blind) << "of before";
  EXPECT_EQ(effect_on(chain_, account, 1).blind, NodeSecret(secret()).blind(account, 1));
  const SubjectKey listing = listing_key(sale_.listing);
  EXPECT_FALSE(effect_on(chain_, listing, 0).blind);
}

// Rule and time stay: that something was due is public, of whom it is not.
TEST_F(SecretOfTrade, due_entries_name_no_subject) {
  for (const bool later : {false, true}) {
    if (later) chain_.step_to_rules_2();
    (void)chain_.made_by(chain_.order_spec("buyer", sale_.listing, 1'000, 1, 1, 60));
    chain_.advance_ms(60'000);
    const ExecutedBlock executed = chain_.execute({});
    const auto row = chain_.ledger().index().entry(executed.first).value();
    const auto due = std::get<DueEntry>(decode_entry(crypto::as_bytes(row->entry())).value());
    EXPECT_EQ(due.rule, 1601);
    EXPECT_EQ(due.subject_hash.has_value(), !later);
  }
}

// Nobody's signature is checked in one, so anybody could try what the next record would be given.
TEST_F(SecretOfTrade, is_not_used_in_a_dry_run) {
  chain_.step_to_rules_2();
  const EnvelopePtr funds =
      chain_.envelope({spec("bank.finance", kFundsIn, chain_.funds_body("merchant", 7), {"bank.finance-2"})});
  const SubjectKey account = account_key("avail", chain_.oid("merchant"), chain_.oid("exchange"), "CNY");
  const auto tried = chain_.ledger().dry_run(*funds, chain_.time_ms()).value();
  ASSERT_EQ(tried.at(0).error.code, Code::E_OK) << tried.at(0).error.detail;
  const auto shown = std::ranges::find(tried.at(0).effects, account, &AppliedEffect::subject);
  ASSERT_NE(shown, tried.at(0).effects.end());
  ASSERT_EQ(chain_.execute({funds}).outcomes.at(0).error.code, Code::E_OK);
  const Effect done = effect_on(chain_, account, 0);
  const Effect foretold = decode_effect(shown->bytes).value();
  EXPECT_EQ(foretold.fields, done.fields);
  EXPECT_NE(foretold.blind, done.blind);
}

TEST(Secret, gives_numbers_that_differ_by_purpose_entry_and_secret) {
  MemoryStorage rows;
  const auto state = State::open(rows).value();
  const ChainContext chain{*rule_book().find(2)};
  std::set<Digest> numbers;
  for (const std::string_view known : {"one", "two"}) {
    BlockState block(*state);
    block.changes().secret = NodeSecret(crypto::sha256(known));
    for (const std::uint64_t log_index : {1U, 2U}) {
      Execution::Entry entry;
      entry.log_index = log_index;
      const Execution execution(block, chain, entry);
      for (const std::string_view purpose : {"certificate", "other"})
        numbers.insert(execution.unguessable(purpose));
    }
  }
  EXPECT_EQ(numbers.size(), 8U);
}

}  // namespace
}  // namespace circula::ledger::testing
