// The rules of circula_with_bugs, for rule_faults.py. The linker redirects calls of rule_book() here.
#include <csignal>
#include <cstdlib>
#include <stdexcept>
#include <thread>

#include "crypto/encoding.h"
#include "tests/ledger/rules_with_bugs.h"

namespace circula::ledger::testing {

const RuleBook& released_rule_book() asm("__real__ZN7circula6ledger9rule_bookEv");
const RuleBook& planted_rule_book() asm("__wrap__ZN7circula6ledger9rule_bookEv");

namespace {

// Failures of one node, which the others do not share.
std::string_view planted_failure() {
  const char* variable = std::getenv("PLANTED_FAILURE");
  return variable != nullptr ? variable : "";
}

void fail_in_record() {
  const std::string_view failure = planted_failure();
  if (failure == "memory") throw std::bad_alloc();
  if (failure == "storage") throw StorageFault{error(Code::E_STORAGE_FAILED, "planted \"I/O\" error")};
  if (failure == "exception") throw std::runtime_error("planted exception");
  if (failure == "abort") std::abort();
  if (failure == "segfault") (void)std::raise(SIGSEGV);
  if (failure == "memory elsewhere") std::thread([] { throw std::bad_alloc(); }).join();
}

PlantedBugs bugs() {
  PlantedBugs planted;
  planted.org_record = [](Execution&, ByteView body) {
    const auto contains = [body](std::string_view word) {
      return crypto::as_text(body).find(word) != std::string_view::npos;
    };
    assume(!contains("Faulty"), "planted in a record");
    if (contains("Fatal")) fail_in_record();
  };
  planted.deadline = [](Execution&, const SubjectKey& key) {
    if (planted_failure() == "deadline" && key.starts_with("hold/")) std::abort();
    assume(!key.starts_with("hold/"), "planted in a deadline");
  };
  planted.tasks = [](TaskList& list) { assume(!list.key.starts_with("hold/"), "planted in tasks"); };
  return planted;
}

}  // namespace

const RuleBook& planted_rule_book() {
  static const RuleBook& book = (planted_bugs = bugs(), RulesWithBugs::book(released_rule_book()));
  return book;
}

}  // namespace circula::ledger::testing
