// The released rules of every version, with places at which a test plants bugs.
#pragma once

#include <deque>
#include <functional>
#include <vector>

#include "ledger/state/registry.h"
#include "ledger/state/task.h"

namespace circula::ledger::testing {

// Those of records and deadlines run after the released rule, so that there are changes to roll back.
struct PlantedBugs {
  std::function<void(Execution&, ByteView body)> org_record;
  std::function<void(Execution&, const SubjectKey&)> deadline;  // of holds and purchase orders
  std::function<void(Execution&, const SubjectKey&)> after_fault;
  std::function<void(const Target&)> sale_guard;
  std::function<void(TaskList&)> tasks;
};
inline PlantedBugs planted_bugs;

// Puts one more family in front of the others. Lookups find its rows first.
class RulesWithBugs {
 public:
  // REQUIRES: `released` is the same in every call.
  static const RuleBook& book(const RuleBook& released) {
    static const RulesWithBugs rules(released);
    return rules.book_;
  }

 private:
  explicit RulesWithBugs(const RuleBook& released) {
    released_ = &released;
    records_[0] = *released.find_record_type(1, 1);
    records_[0].execute = [](Execution& execution, ByteView body) {
      Result<void> done = released_->find_record_type(1, 1)->execute(execution, body);
      if (planted_bugs.org_record) planted_bugs.org_record(execution, body);
      return done;
    };
    due_rules_[0] = due_rule<1901>();
    due_rules_[1] = due_rule<1601>();
    for (std::uint16_t number = 1; number <= released.newest().number(); ++number) {
      const Rules& rules = *released.find(number);
      auto& families = families_.emplace_back(1, &family_);
      families.insert(families.end(), rules.families().begin(), rules.families().end());
      versions_.push_back(&rules_.emplace_back(number, families, rules.limits()));
    }
    book_ = RuleBook(versions_);
  }

  template <std::uint16_t number>
  static DueRule due_rule() {
    DueRule rule{number, released_->find_due_rule(number)->name,
                 [](Execution& execution, const SubjectKey& key) {
                   released_->find_due_rule(number)->execute(execution, key);
                   if (planted_bugs.deadline) planted_bugs.deadline(execution, key);
                 }};
    rule.after_fault = [](Execution& execution, const SubjectKey& key) {
      if (const auto after_fault = released_->find_due_rule(number)->after_fault) after_fault(execution, key);
      if (planted_bugs.after_fault) planted_bugs.after_fault(execution, key);
    };
    return rule;
  }

  static std::optional<Veto> guard_sale(Execution&, const Target& target) {
    if (planted_bugs.sale_guard) planted_bugs.sale_guard(target);
    return std::nullopt;
  }
  static void add_tasks(TaskList& list) {
    if (planted_bugs.tasks) planted_bugs.tasks(list);
  }

  static inline const RuleBook* released_ = nullptr;
  RecordType records_[1]{};
  DueRule due_rules_[2]{};
  Action sale_[1] = {Action::kSell};
  Guard guards_[1] = {{sale_, guard_sale}};
  Family family_{"bugs", records_, {}, {}, due_rules_, guards_, add_tasks};
  std::deque<std::vector<const Family*>> families_;
  std::deque<Rules> rules_;
  std::vector<const Rules*> versions_;
  RuleBook book_{{}};
};

}  // namespace circula::ledger::testing
