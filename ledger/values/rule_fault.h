// Assumptions of rules, and the boundary that contains a violated one (docs/reference/records/common.md, "Rule faults").
//
// Rules run on committed blocks, so an abort would stop every node, and again at each restart. A rule therefore states
// its assumptions with assume() and must(), which throw, and its caller runs it inside contain().
//
// Invariant: only exceptions that depend on the input alone are contained. Any other one differs between nodes, and
// must never become an outcome.
#pragma once

#include <optional>
#include <source_location>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "ledger/values/outcome.h"

namespace circula::ledger {

class RuleFault : public std::logic_error {
 public:
  using std::logic_error::logic_error;
};

[[noreturn]] void throw_rule_fault(std::string_view assumption,
                                   std::source_location where = std::source_location::current());

inline void assume(bool holds, const char* assumption,
                   std::source_location where = std::source_location::current()) {
  if (!holds) [[unlikely]]
    throw_rule_fault(assumption, where);
}

// The value of an optional, a Result or a plain pointer. That of a temporary optional or Result is moved out of it.
template <class Maybe>
decltype(auto) must(Maybe&& maybe, std::source_location where = std::source_location::current()) {
  if (!maybe) [[unlikely]] {
    if constexpr (requires { maybe.error().detail; }) throw_rule_fault(maybe.error().detail.text(), where);
    throw_rule_fault("a required value is present", where);
  }
  if constexpr (std::is_pointer_v<std::remove_reference_t<Maybe>> || std::is_lvalue_reference_v<Maybe>) {
    return *maybe;
  } else {
    return typename Maybe::value_type(*std::forward<Maybe>(maybe));
  }
}

// The outcome of whatever a fault has ended. Its text is stored, so it must not depend on the binary.
[[nodiscard]] Error rule_fault_error();

// Called with every contained fault, on the thread that met it. `activity` is that of contain().
using FaultListener = void (*)(std::string_view activity, std::string_view cause);
// Returns the previous listener. Null, the default, means none.
FaultListener set_fault_listener(FaultListener listener);

// For contain(): describes the exception that is being handled, or rethrows it if it is not deterministic.
[[nodiscard]] std::string describe_current_fault(std::string_view activity);

// Runs `work`, and returns the cause of its fault, if any. The cause is for operators: it can name private subjects.
template <class Work>
[[nodiscard]] std::optional<std::string> contain(std::string_view activity, Work&& work) {
  try {
    std::forward<Work>(work)();
    return std::nullopt;
  } catch (const std::exception&) {
    return describe_current_fault(activity);
  }
}

}  // namespace circula::ledger
