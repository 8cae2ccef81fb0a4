// What the routes take and answer, a file for each part of docs/reference/api.md. The routes name these schemas
// (node/http/route_table.h, Operation), and tests/e2e/api_answers.py holds the answers of a node against them.
#pragma once

#include "node/openapi/schema.h"

namespace circula::node::openapi {

[[nodiscard]] Schemas record_schemas();
[[nodiscard]] Schemas subject_schemas();
[[nodiscard]] Schemas log_schemas();
[[nodiscard]] Schemas node_schemas();
[[nodiscard]] Schemas market_schemas();
[[nodiscard]] Schemas discovery_schemas();
[[nodiscard]] Schemas import_schemas();
[[nodiscard]] Schemas session_schemas();
[[nodiscard]] Schemas file_schemas();

// What is said of an outcome, wherever there is one.
[[nodiscard]] Members outcome();
[[nodiscard]] Members details();

}  // namespace circula::node::openapi
