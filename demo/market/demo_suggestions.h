// What to try while a demonstration is up.
#pragma once

#include <string>

#include "cli/consortium/cluster.h"
#include "cli/shell/shell.h"
#include "cli/shell/terminal.h"
#include "demo/generator/generator_truth.h"
#include "demo/market/demo_checks.h"

namespace circula::cli {

// A link to the web UI for each role, with the task that awaits it. Creates the site accounts and audit keys
// that the links need. `site` is null if the portal has not started.
[[nodiscard]] std::string demo_links(const DemoSubject& demo, DemoPortal* site);

// Commands to paste, each indented by two under a line that describes it. `bought` is the product that the
// connector delivers.
[[nodiscard]] std::string demo_suggestions(const Terminal& terminal, const Cluster& cluster,
                                           const GeneratorTruth& truth, const std::string& bought);

}  // namespace circula::cli
