// Random sequences of what is done with titles, good and bad mixed, beside the reference of title_model.h: the same
// outcome for every record, and after every block the same titles, holders, requests, objections, licences and open
// items. What an order stops has not moved, and an audit finds nothing.
#include <gtest/gtest.h>

#include "crypto/sanitized.h"
#include "tests/ledger/title_run.h"
#include "tests/ledger/title_steps.h"
#include "tests/patience.h"

namespace circula::ledger::testing {
namespace {

constexpr int kRecordsOfTitles = 40;    // of a sequence
constexpr std::uint64_t kAudited = 10;  // one of so many sequences

std::string text_of(const std::vector<TitleStep>& steps) {
  std::string text;
  for (const TitleStep& step : steps) text += describe(step) + "\n";
  return text;
}

TEST(TitleProperties, all_sequences_come_out_as_the_reference_says) {
  const std::uint64_t sequences = soaks() ? 10'000 : kSanitized ? 50 : 1'000;
  TitleRun titles;
  for (std::uint64_t seed = 1; seed <= sequences; ++seed) {
    const std::vector<TitleStep> steps = random_title_steps(seed, titles.start(), kRecordsOfTitles);
    const TitleDifference found = titles.run(steps, seed % kAudited == 0);
    if (found.what.empty()) continue;
    FAIL() << "seed " << seed << ": " << found.what << "; " << found.where << "\nThe shortest way there:\n"
           << text_of(titles.shortest(steps, found.what));
  }
  if (soaks()) {
    for (const auto& [what, count] : titles.seen()) GTEST_LOG_(INFO) << what << " " << count;
  }
  if (kSanitized) return;  // few may miss what is rare
  const bool reserves_shares = titles.start().rules >= 3;
  for (const char* what : {"answer E_FROZEN",
                           "answer E_OBJECTION_OPEN",
                           "adopt E_OK",
                           "answer E_OK",
                           reserves_shares ? "transfer E_PPM" : "answer E_PPM",
                           "answer E_STATE",
                           "change E_OK",
                           "deregister E_OK",
                           "end licence E_OK",
                           "freeze E_OK",
                           "group E_OK",
                           "issue E_DUP_CONTENT",
                           "issue E_FROZEN",
                           "issue E_NOTICE",
                           "issue E_OBJECTION_OPEN",
                           "issue E_OK",
                           "leave E_OK",
                           "leave E_OPEN_ITEMS",
                           "lend E_EXCLUSIVE",
                           "lend E_OK",
                           "note E_DUPLICATE",
                           "pass on E_OK",
                           "refuse E_OK",
                           "renew E_OK",
                           "renew E_TOO_SOON",
                           "resolve E_LATE",
                           "resolve E_OK",
                           "revoke E_OK",
                           "surrender E_OK",
                           "take back E_OK",
                           "title is renewed by silence",
                           "title lapses",
                           "transfer E_FROZEN",
                           "transfer E_OBJECTION_OPEN",
                           "transfer E_OK",
                           "transfer E_STATE",
                           "unfreeze E_OK",
                           "withdraw E_OK"}) {
    const auto seen = titles.seen().find(what);
    EXPECT_TRUE(seen != titles.seen().end() && seen->second > 0) << what;
  }
}

// A reference that says the same as the ledger whatever its rules are would show nothing.
TEST(TitleProperties, each_broken_rule_of_the_reference_is_found) {
  constexpr std::uint64_t kSeeds = 500;  // as many as are needed, at most
  TitleRun titles;
  const TitleModel start = titles.start();
  for (int rule = 1; rule <= TitleModel::kMutations; ++rule) {
    titles.break_rule(rule);
    bool found = false;
    std::uint64_t seed = 0;
    while (!found && ++seed <= kSeeds)
      found = !titles.run(random_title_steps(seed, start, kRecordsOfTitles), false).what.empty();
    EXPECT_TRUE(found) << "rule " << rule;
  }
}

}  // namespace
}  // namespace circula::ledger::testing
