// The table of waits, definitions/waits.json, and a task's JSON. The portal reports its own waits with it too.
// Thread rule: any thread.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/state/task.h"

namespace circula::node::api {

// The columns that programs use; see definitions/README.md.
struct Wait {
  std::vector<std::string> waiting;
  std::string since, escalates_to, meanwhile, source;
  std::uint64_t patience_ms = 0;
  bool is_automatic = false;
};
// Empty for an action of a later release.
[[nodiscard]] const Wait& wait_of(std::string_view action);

// The texts at one of the table's paths, in a subject's `fields`.
[[nodiscard]] std::vector<std::string> texts_at(const boost::json::object& fields, const std::string& path);

// `task.since_s` is set, and `fields` are those of its subject.
[[nodiscard]] boost::json::object task_view(const ledger::Task& task, const boost::json::object& fields,
                                            std::uint64_t now_ms);

}  // namespace circula::node::api
