#include "services/common/service_context.h"

#include <fmt/format.h>

#include "node/runtime/event_log.h"

namespace circula::cli::service {

std::string ServiceContext::next_command(std::vector<std::string> words) const {
  return fmt::format("circula {} --home {}", fmt::join(words, " "), launch_.home.directory);
}

void ServiceContext::note(std::string_view line) {
  node::log_event(node::LogLevel::kInfo, "client_note", {{"detail", std::string(line)}});
}

void ServiceContext::warn(std::string_view text) {
  node::log_event(node::LogLevel::kWarn, "client_note", {{"detail", std::string(text)}});
}

void ServiceContext::report_new_voters(const std::string& policy_file, bool is_saved,
                                       std::span<const std::uint64_t> majority_handovers) {
  node::log_event(
      node::LogLevel::kWarn, "policy_renewed",
      {{"saved_in", is_saved ? policy_file : ""}, {"majority_handovers", majority_handovers.size()}});
}

}  // namespace circula::cli::service
