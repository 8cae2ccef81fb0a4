// The credential of the operator listener. Every local program can connect to loopback, but only the node's user can
// read its data directory. Each start writes a new token, so one that was sent while another program held the port is void.
//
// Any thread.
#pragma once

#include <filesystem>
#include <string>

#include "node/http/route_table.h"

namespace circula::node::api {

[[nodiscard]] std::filesystem::path operator_token_path(const std::filesystem::path& data_dir);

// REQUIRES: this process holds the lock of the stores.
[[nodiscard]] ledger::Result<std::string> renew_operator_token(const std::filesystem::path& data_dir);

// Makes an operator route return E_SESSION without this bearer token, unless it is listed as containing no ledger data.
void require_operator_token(Route& route, const std::string& token);

}  // namespace circula::node::api
