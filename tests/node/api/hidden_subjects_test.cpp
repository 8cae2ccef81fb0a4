// Effects and cursors must not reveal subjects that the caller may not read. tests/e2e/rivals.py crawls every route.
#include <fmt/core.h>

#include "ledger/trade/contract_exchange.h"
#include "node/api/task_query.h"
#include "node/api/views.h"
#include "node/views/related_page.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

using NamedInEffects = testing::ApiServer;

TEST_F(NamedInEffects, being_named_reveals_an_effect_only_for_the_kinds_that_opt_in) {
  const auto caller = api::Caller::of(backend, chain.key("merchant").public_key());
  ledger::proto::ContractSigned naming;
  naming.set_buyer(chain.oid("merchant"));
  const auto shown_kinds = [&](std::uint64_t seq) {
    ledger::Effect effect;
    effect.type = ledger::kEffectContractSigned;
    effect.seq = seq;
    effect.fields = naming.SerializeAsString();
    std::string kinds;
    for (const ledger::SubjectKindRow& row : ledger::subject_kinds()) {
      const std::string key = std::string(row.prefix) + "/" + std::string(32, '1');
      if (!caller.may_read_subject(key) && api::may_see_effect(caller, key, ledger::encode(effect)))
        kinds += std::string(row.prefix) + " ";
    }
    return kinds;
  };
  EXPECT_EQ(shown_kinds(1), "order payout_bank filing operation_year ");
  EXPECT_EQ(shown_kinds(0),
            "contract event order hold payout licence deposit title_request payout_bank terms approval "
            "mandate agent filing seizure withdrawal waiver share operation_year cycle share_bar ");
}

// An organisation has 25,000 contracts, of which the reader may see every 6,000th.
TEST(HiddenPlaces, a_long_scan_ends_at_a_round_index_and_loses_nothing) {
  ledger::MemoryStorage storage;
  ledger::WriteBehind rows(storage);
  const std::string oid = ledger::testing::test_oid(1);
  std::set<ledger::SubjectKey> visible;
  for (std::uint64_t n = 0; n < 25'000; ++n) {
    const ledger::SubjectKey key = fmt::format("contract/{:032x}", n);
    views::put_related(rows, key, {}, {{2 * n, false, {oid}}});
    if (n % 6'000 == 0) visible.insert(key);
  }
  const auto may_read = [&](const ledger::SubjectKey& key) { return visible.contains(key); };
  const std::array lists{views::RelatedList{oid, ledger::SubjectKind::kContract}};
  api::TaskQuery query;
  query.limit = 10;
  std::vector<ledger::SubjectKey> found;
  int pages = 0;
  do {
    const auto page = views::related_page(rows, {"org/" + oid, {lists[0].kind}, false, 10, query.after},
                                          {"rival", true, may_read, {}})
                          .value();
    const auto tasks = api::read_task_page(rows, lists, query, may_read).value();
    EXPECT_EQ(tasks.places, page.places);
    EXPECT_EQ(tasks.cursor, page.end ? std::optional(~page.end->before_end) : std::nullopt);
    EXPECT_TRUE(!page.end || (page.end->key.empty() && page.end->before_end % 4096 == 0));
    for (const views::RelatedPlace& place : page.places) found.push_back(place.key);
    query.after = page.end;
    ++pages;
  } while (query.after);
  EXPECT_EQ(pages, 3);
  EXPECT_EQ(found, std::vector(visible.rbegin(), visible.rend()));
}

}  // namespace
}  // namespace circula::node
