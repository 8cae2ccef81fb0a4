// Dishonest members search for valid records that break a guarantee (docs/internals/testing.md, "Adversarial search").
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdlib>

#include "ledger/agreements/event.pb.h"
#include "ledger/assets/title.h"
#include "ledger/duties/recall.h"
#include "ledger/duties/seizure.h"
#include "ledger/members/suspension.h"
#include "ledger/money/account.pb.h"
#include "tests/adversary/counterexample.h"
#include "tests/adversary/move.h"
#include "tests/adversary/search.h"
#include "tests/patience.h"

namespace circula::ledger::testing {
namespace {

const char* setting(const std::string& name) { return std::getenv(("CIRCULA_ADVERSARY_" + name).c_str()); }

int setting(const std::string& name, int otherwise) {
  const char* text = setting(name);
  return text == nullptr ? otherwise : std::stoi(text);
}

// Moves that the search attempts, but that need not succeed.
const std::set<std::string> kUnreached{
    "GOVERN 2 propose rules",  // the newest rules have no successor; upgraded chains use this move
    "GOVERN 2 enact",          // an approved resolution enacts itself, unless it is temporarily invalid
    "PAYOUT 3 repay",          // money stays beside debts only after a record has made 32 repayments
};

struct Campaign {
  std::map<std::string, std::vector<int>> seeds;  // by kind of violation
  Outcomes outcomes;
  int sequences = 0;
  int at_last_rules = 0;
  std::size_t deals_by_agents = 0;
  std::map<std::string, int> extremes;  // the number of sequences that reached each
  bool full = false;                    // at least as long as the default, so that coverage can be required
};

std::string counterexample(World& world, int seed, const std::string& kind) {
  std::string text = fmt::format("{}, seed {}; dishonest:", kind, seed);
  for (const std::string& oid : world.coalition()) text += " " + world.chain.name_of(oid);
  const std::vector<ChainStep> steps = world.chain.steps();
  world.chain.run_only(steps);
  // A replay repeats no dry runs or queries.
  if (!world.chain.breaches().contains(kind)) return text;
  shrink(world.chain, kind);
  text += "\n" + describe(world.chain, kind);
  world.chain.run_only(steps);
  return text;
}

// The moves that have not succeeded, and the extremes that no sequence has reached.
std::vector<std::string> coverage_gaps(Campaign& campaign) {
  std::vector<std::string> names;
  for (const Move& move : all_moves()) {
    if (!campaign.outcomes[move.name].contains(Code::E_OK) && !kUnreached.contains(move.name))
      names.push_back(move.name);
  }
  for (const auto& [extreme, sequences] : campaign.extremes) {
    if (sequences == 0) names.push_back(extreme);
  }
  return names;
}

void count_extremes(World& world, std::map<std::string, int>& counts) {
  std::map<std::string, bool> reached{
      {"an amount at its limit", world.stretched().contains(Extreme::kAmount)},
      {"another number at its limit", world.stretched().contains(Extreme::kNumber)},
      {"a text at its limit", world.stretched().contains(Extreme::kText)},
      {"a list at its limit", world.stretched().contains(Extreme::kList)},
      {"a record repeated to a limit", world.repeated() > 0},
      {"deadlines in a shared block", world.chain.shared_blocks().with_deadlines > 0},
      {"a rejection in a shared block", world.chain.shared_blocks().with_rejections > 0}};
  std::set<std::string> currencies;
  bool is_full = false;
  for (const SubjectKey& key : world.inventory().subjects()) {
    if (key.starts_with("account/avail/"))
      is_full |= world.chain.read<proto::AccountState>(key).value_or(proto::AccountState()).balance_minor() ==
                 1'000 * kAmountMax;
  }
  for (const std::string& id : world.objects("event")) {
    if (const auto event = world.chain.read<proto::EventState>(event_key(short_id(id))))
      currencies.insert(event->currency());
  }
  const auto& effects = world.chain.effect_types();
  reached["a seizure after its notice"] = effects.contains({kEffectSeized, true});
  reached["a stopped seizure"] = effects.contains({kEffectSeizureStopped, true});
  reached["an acceptance period extended by a stop"] = effects.contains({2204, true});
  reached["a pledged title beyond its expiry"] = effects.contains({kEffectTitleNoted, true});
  reached["a suspension at an exchange"] = effects.contains({kEffectSuspendedAtExchange, false});
  reached["an outdated draft"] = world.outdated_drafts > 0;
  reached["a flood of deadlines"] = world.floods > 0;
  const proto::Configuration nodes = world.chain.ledger().members()->now;
  reached["a node operator's node"] =
      std::ranges::count(nodes.members(), world.chain.oid("operator"), &proto::Member::oid) != 0;
  reached["a balance at its limit"] = is_full;
  reached["income in several currencies"] = currencies.size() > 1;
  for (const auto& [name, is_reached] : reached) counts[name] += is_reached ? 1 : 0;
}

// Fails on every violation that would fail an audit.
Campaign run_campaign(std::uint32_t first_rules, std::uint32_t last_rules, int sequences) {
  constexpr int kMoves = 400;
  const int first_seed = setting("SEED", 1), moves = setting("MOVES", kMoves);
  const char* shown = setting("SHOW");
  Campaign campaign;
  campaign.sequences = setting("SEQUENCES", soaks() ? 20 * sequences : sequences);
  campaign.full = campaign.sequences >= sequences && moves >= kMoves;
  std::size_t steps = 0;
  const int minutes = setting("MINUTES", 0);
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(minutes);
  if (minutes > 0) campaign.sequences = 1;
  for (int seed = first_seed; seed < first_seed + campaign.sequences; ++seed) {
    World world(static_cast<std::uint64_t>(seed), first_rules, setting("COLLUDERS", 2));
    search(world, moves, last_rules, campaign.outcomes);
    steps += world.chain.steps().size();
    campaign.deals_by_agents += world.objects("agent").size();
    count_extremes(world, campaign.extremes);
    if (std::chrono::steady_clock::now() < end) ++campaign.sequences;
    // A rare case gets more seeds, so that an unrelated change to the sequences does not fail the test.
    if (first_rules == kNewestRules && campaign.full && seed + 1 == first_seed + campaign.sequences &&
        campaign.sequences < 8 * sequences && !coverage_gaps(campaign).empty())
      ++campaign.sequences;
    if (world.chain.ledger().rules().number() == last_rules) ++campaign.at_last_rules;
    const auto breaches = world.chain.breaches();
    for (const auto& [kind, breach] : breaches) {
      campaign.seeds[kind].push_back(seed);
      if (campaign.seeds[kind].size() > 1) continue;
      if (!breach.violation.legacy) {
        ADD_FAILURE() << counterexample(world, seed, kind);
      } else if (shown != nullptr && kind.find(shown) != std::string::npos) {
        fmt::print("{}\n", counterexample(world, seed, kind));
      }
    }
  }
  fmt::print("{} sequences from seed {}, {} valid steps\n", campaign.sequences, first_seed, steps);
  for (const auto& [kind, seeds] : campaign.seeds)
    fmt::print("{}: {} sequences, seeds {}\n", kind, seeds.size(), ::testing::PrintToString(seeds));
  for (const auto& [name, count] : campaign.extremes) fmt::print("{}: {} sequences\n", name, count);
  return campaign;
}

TEST(Adversary, has_a_move_for_every_operation) {
  for (const auto& operation : record_operations())
    EXPECT_EQ(std::ranges::count(all_moves(), operation.first, &Move::name), 1) << operation.first;
}

TEST(Adversary, finds_the_exploits_of_rules_2) {
  const Campaign campaign = run_campaign(2, 2, 60);
  if (!campaign.full) return;
  // No two of these result from the same flaw. Which ones a seed finds changes whenever a move is added.
  const std::vector<std::string> exploits{
      "control/foreign_key", "control/learners",        "control/own_veto",   "exclusivity/derived",
      "freezes/money_moved", "freezes/product_changed", "freezes/twin",       "minimum_income/repeated",
      "payouts/bank_exited", "payouts/stranded",        "royalties/underpaid"};
  const auto found = [&](const std::string& exploit) {
    return campaign.seeds.contains(exploit + " (rules 2, legacy)");
  };
  EXPECT_GE(std::ranges::count_if(exploits, found), 5);
}

TEST(Adversary, shrinks_a_sequence_until_every_step_is_needed) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    World world(seed, 2);
    Outcomes outcomes;
    search(world, 100, 2, outcomes);
    CheckedChain& chain = world.chain;
    if (chain.breaches().empty()) continue;
    const std::string kind = chain.breaches().begin()->first;
    shrink(chain, kind);
    const std::vector<ChainStep> steps = chain.steps();
    const std::string text = describe(chain, kind);
    EXPECT_THAT(text, ::testing::HasSubstr("signed by " + steps.back().signers));
    for (std::ptrdiff_t at = 0; at < std::ssize(steps); ++at) {
      std::vector<ChainStep> rest = steps;
      rest.erase(rest.begin() + at);
      chain.run_only(rest);
      EXPECT_FALSE(chain.breaches().contains(kind)) << "without step " << at + 1 << " of\n" << text;
    }
    return;
  }
  FAIL() << "no seed caused a violation";
}

TEST(Adversary, finds_nothing_under_the_newest_rules) {
  Campaign campaign = run_campaign(kNewestRules, kNewestRules, 70);
  EXPECT_THAT(campaign.seeds, ::testing::IsEmpty());
  if (campaign.full) {
    EXPECT_THAT(coverage_gaps(campaign), ::testing::IsEmpty());
    EXPECT_GT(campaign.deals_by_agents, 0u);
  }
  if (setting("SHOW") == nullptr) return;
  for (const auto& [move, outcomes] : campaign.outcomes) {
    fmt::print("{}:", move);
    for (const auto& [code, count] : outcomes) fmt::print(" {} {}", count, name(code));
    fmt::print("\n");
  }
}

class UpgradedAdversary : public ::testing::TestWithParam<std::uint32_t> {};

TEST_P(UpgradedAdversary, finds_only_violations_that_began_under_older_rules) {
  const Campaign campaign = run_campaign(GetParam(), kNewestRules, 20);
  if (!campaign.full) return;
  EXPECT_GT(campaign.at_last_rules, campaign.sequences / 2);
}

INSTANTIATE_TEST_SUITE_P(FromRules, UpgradedAdversary, ::testing::Range<std::uint32_t>(1, kNewestRules),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace circula::ledger::testing
