// Every rules version, with the families or limits that a test changes.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>

#include "ledger/families.h"

namespace circula::ledger::testing {

class EditedBook {
 public:
  using Families = std::vector<const Family*>;

  explicit EditedBook(const std::function<void(Families&, Limits&)>& edit) {
    for (std::uint16_t number = 1; number <= rule_book().newest().number(); ++number) {
      const Rules& released = *rule_book().find(number);
      Families& families = families_.emplace_back(released.families().begin(), released.families().end());
      Limits limits = released.limits();
      edit(families, limits);
      versions_.push_back(&rules_.emplace_back(number, families, limits));
    }
    book_ = RuleBook(versions_);
  }
  EditedBook(const Family& released, const Family& replacement)
      : EditedBook(
            [&](Families& families, Limits&) { std::ranges::replace(families, &released, &replacement); }) {}
  EditedBook(const EditedBook&) = delete;
  EditedBook& operator=(const EditedBook&) = delete;

  [[nodiscard]] const RuleBook& book() const { return book_; }

 private:
  std::deque<Families> families_;
  std::deque<Rules> rules_;
  std::vector<const Rules*> versions_;
  RuleBook book_{{}};
};

}  // namespace circula::ledger::testing
