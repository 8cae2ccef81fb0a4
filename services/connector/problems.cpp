#include "services/connector/problems.h"

#include <algorithm>

#include "node/runtime/event_log.h"

namespace circula::cli::connector {

void Problems::report(const std::string& source, std::vector<Problem> problems) {
  const node::Lock lock(mutex_);
  std::vector<Problem>& known = by_source_[source];
  for (const Problem& problem : problems) {
    const bool is_new = std::ranges::none_of(known, [&](const Problem& other) {
      return other.kind == problem.kind && other.subject == problem.subject;
    });
    if (is_new)
      node::log_event(node::LogLevel::kError, "connector_problem",
                      {{"kind", problem.name()},
                       {"subject", problem.subject},
                       {"code", ledger::name(problem.cause.code)},
                       {"detail", problem.cause.detail.text()}});
  }
  known = std::move(problems);
  if (known.empty()) by_source_.erase(source);
}

std::vector<Problem> Problems::all() const {
  const node::Lock lock(mutex_);
  std::vector<Problem> all;
  for (const auto& [source, problems] : by_source_) all.insert(all.end(), problems.begin(), problems.end());
  return all;
}

}  // namespace circula::cli::connector
