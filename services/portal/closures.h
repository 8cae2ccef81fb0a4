// The portal's closures: erasures, changed passwords, removed notice addresses and payment runs
// (docs/reference/portal.md, "Restores"). A line has no secret and no mail address.
#pragma once

#include "services/common/closure_list.h"
#include "services/portal/store.h"

namespace circula::cli::portal {

// Each erasure has the name of its option.
struct Erasable {
  std::string_view option;
  int (*erase)(Sql&, const std::string&);
};
[[nodiscard]] std::span<const Erasable> erasables();

inline constexpr std::string_view kClosedPassword = "password";  // of an account, or its address
inline constexpr std::string_view kClosedChannel = "channel";

// Call it after the change has committed.
[[nodiscard]] Result<void> list_closure(const Store& store, std::string_view kind, const std::string& id);
// Repeats a closure in a restored store, and tells those who must act.
[[nodiscard]] Result<void> close_again(Store& store, const boost::json::object& closure);
// An id for kClosedChannel.
[[nodiscard]] std::string channel_digest(const std::string& party, const std::string& address);

}  // namespace circula::cli::portal
