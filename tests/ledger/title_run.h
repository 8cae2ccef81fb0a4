// Runs a sequence of title_steps.h on a chain beside the reference of title_model.h, and tells the first difference.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "ledger/assets/asset.pb.h"
#include "ledger/assets/rights.pb.h"
#include "tests/ledger/test_chain.h"
#include "tests/ledger/title_model.h"

namespace circula::ledger::testing {

// Empty: there is none.
struct TitleDifference {
  std::string what;  // the same for the same fault
  std::string where;
};

class TitleRun {
 public:
  TitleRun();
  // As the chain is before each sequence.
  [[nodiscard]] const TitleModel& start() const { return start_; }
  // From then on the reference says something else somewhere.
  void break_rule(int rule) { start_.broken = rule; }
  // `audits`: the chain is audited at the end, and nothing is found.
  [[nodiscard]] TitleDifference run(const std::vector<TitleStep>& steps, bool audits);
  // What is left of the steps when all are gone that the same difference does not need.
  [[nodiscard]] std::vector<TitleStep> shortest(std::vector<TitleStep> steps, const std::string& what);
  // Counts of kinds with their outcomes.
  [[nodiscard]] const std::map<std::string, std::size_t>& seen() const { return seen_; }

 private:
  using Steps = std::vector<const TitleStep*>;
  // What an order of a regulator keeps as it is.
  struct Stopped {
    std::set<std::string> orders;
    std::map<char, TitleShares> tables;
  };

  [[nodiscard]] TitleDifference run_block(const Steps& steps);
  [[nodiscard]] TitleDifference check_all();
  [[nodiscard]] TitleDifference check_title(int number, const TitleModel::Title& title);
  [[nodiscard]] std::string check_tables(const ShortId& id, const TitleModel::Title& title, Stopped& now);
  [[nodiscard]] TitleDifference check_lists();

  [[nodiscard]] std::string id_of(int step) const;
  [[nodiscard]] RecordSpec record_of(const TitleStep& step);
  [[nodiscard]] RecordSpec spec_of(const TitleStep& step, std::uint16_t type, std::uint16_t version,
                                   const google::protobuf::Message& body) const;
  [[nodiscard]] RecordSpec application_of(const TitleStep& step);
  [[nodiscard]] RecordSpec adoption_of(const TitleStep& step);
  [[nodiscard]] RecordSpec decision_of(const TitleStep& step) const;
  [[nodiscard]] RecordSpec move_of(const TitleStep& step) const;
  [[nodiscard]] RecordSpec update_of(const TitleStep& step) const;
  [[nodiscard]] RecordSpec objection_of(const TitleStep& step) const;
  [[nodiscard]] RecordSpec order_of(const TitleStep& step) const;
  [[nodiscard]] RecordSpec licence_of(const TitleStep& step) const;
  void set_table(const TitleShares& shares, google::protobuf::RepeatedPtrField<proto::Holder>& holders) const;

  TestChain chain_{{.clock = proto::CLOCK_SCRIPTED,
                    .profile = proto::PROFILE_PRODUCTION,
                    .rules = TestChain::rules_from(2)}};
  TitleModel start_;
  TitleModel model_;
  std::map<int, ShortId> ids_;                           // of records, by step
  std::map<int, proto::AssetDescription> descriptions_;  // as applied for
  std::map<int, Stopped> stopped_;
  std::map<std::string, std::size_t> seen_;
};

}  // namespace circula::ledger::testing
