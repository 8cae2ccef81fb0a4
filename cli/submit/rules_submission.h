// New rules as a node has them: what is agreed, and what the step waits for.
#pragma once

#include "cli/shell/shell.h"
#include "client/drafts/rules_plan.h"
#include "client/nodes/node_client.h"

namespace circula::cli {

// Answers the shell with /v1/rules.
[[nodiscard]] Result<int> show_rules(Shell& shell);
// The same after the node has taken the plan.
[[nodiscard]] Result<int> submit_rules_plan(Shell& shell, const RulesPlan& plan);

}  // namespace circula::cli
