// What the commands that manage a connector's store share.
#pragma once

#include "cli/shell/shell.h"
#include "services/connector/config.h"
#include "services/connector/publish.h"

namespace circula::cli::connector {

struct Installation {
  Home home;
  Config config;
  NodeClient client;  // connects on first use
};

[[nodiscard]] Result<Installation> installation_of(Shell& shell, const Arguments& arguments);
// 0 if the option is absent.
[[nodiscard]] Result<std::uint32_t> ordinal_option(const Arguments& arguments, std::string_view name);
[[nodiscard]] Result<PublishTarget> publish_target(Names& names, const Arguments& arguments);

}  // namespace circula::cli::connector
