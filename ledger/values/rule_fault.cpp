#include "ledger/values/rule_fault.h"

#include <fmt/format.h>
#include <google/protobuf/stubs/common.h>

#include <atomic>
#include <variant>

namespace circula::ledger {
namespace {

std::atomic<FaultListener> fault_listener{nullptr};

template <class... Kinds>
bool is_one_of(const std::exception& thrown) {
  return (... || (dynamic_cast<const Kinds*>(&thrown) != nullptr));
}

// A list of known kinds, so that std::bad_alloc, std::system_error and anything new stay fatal.
// Protobuf throws FatalException for an index beyond a repeated field.
bool is_deterministic(const std::exception& thrown) {
  return is_one_of<std::logic_error, std::bad_optional_access, std::bad_variant_access,
                   std::bad_function_call, std::overflow_error, std::underflow_error, std::range_error,
                   fmt::format_error, google::protobuf::FatalException>(thrown);
}

}  // namespace

void throw_rule_fault(std::string_view assumption, std::source_location where) {
  const std::string_view path = where.file_name();
  throw RuleFault(fmt::format("{}:{}: {}", path.substr(path.rfind('/') + 1), where.line(), assumption));
}

Error rule_fault_error() {
  return error(Code::E_RULE_FAULT,
               "a rule violated one of its own assumptions; its changes were rolled back");
}

FaultListener set_fault_listener(FaultListener listener) { return fault_listener.exchange(listener); }

std::string describe_current_fault(std::string_view activity) {
  try {
    throw;
  } catch (const std::exception& thrown) {
    if (!is_deterministic(thrown)) throw;
    if (const FaultListener listener = fault_listener) listener(activity, thrown.what());
    return thrown.what();
  }
}

}  // namespace circula::ledger
