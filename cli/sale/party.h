// The organisations for which a command signs: the shell's own, and the contexts that --with names.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "cli/shell/shell.h"
#include "client/drafts/drafting.h"
#include "client/nodes/names.h"

namespace circula::cli {

struct Party {
  Party(Shell& its_shell, Home its_home, NodeClient its_client)
      : shell(its_shell), home(std::move(its_home)), client(std::move(its_client)), names(client, home) {}
  Party(const Party&) = delete;
  Party& operator=(const Party&) = delete;

  [[nodiscard]] const std::string& oid() const { return home.settings.oid; }
  // The record that `circula submit KIND` would create from these arguments.
  [[nodiscard]] Result<RecordInput> record(std::string_view kind, const Arguments& arguments);
  // Checks the values of some options of a record that cannot be created yet.
  [[nodiscard]] Result<void> check_options(std::string_view kind, const Arguments& arguments,
                                           std::initializer_list<std::string_view> options);

  std::shared_ptr<void> context;  // owns `shell`, unless that is the command's
  Shell& shell;
  Home home;
  NodeClient client;
  Names names;
};

// The shell's own organisation comes first. All use the shell's node, so that each sees the others' records.
[[nodiscard]] Result<std::vector<std::unique_ptr<Party>>> open_parties(Shell& shell,
                                                                       const Arguments& arguments);

// Arguments with one value each. Empty values are omitted.
[[nodiscard]] Arguments record_arguments(
    std::initializer_list<std::pair<std::string_view, std::string>> values);

}  // namespace circula::cli
