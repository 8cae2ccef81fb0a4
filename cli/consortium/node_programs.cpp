#include "cli/consortium/node_programs.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/node_client.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"

namespace circula::cli {

std::map<std::uint64_t, NodeProgram> node_programs(const boost::json::object& status) {
  const boost::json::array& nodes = array_at(status, "nodes");
  const bool is_guest = text_at(status, "role") == "guest";  // only its host talks to it
  std::uint64_t newest = 0;
  for (const boost::json::value& node : nodes) newest = std::max(newest, number_at(object_in(node), "rules"));
  std::map<std::uint64_t, NodeProgram> programs;
  for (const boost::json::value& item : nodes) {
    const boost::json::object& node = object_in(item);
    NodeProgram& program = programs[number_at(node, "node_id")];
    const std::string version = text_at(node, "program");
    if (version.empty() && is_guest) {
      program.text = tr("not visible to a guest");
      continue;
    }
    if (version.empty()) {
      program.text = tr("unknown (offline)");
      continue;
    }
    program.text = tr("{}, supports rules {}", shown_sentence(version), text_at(node, "rules"));
    program.is_behind = number_at(node, "rules") < newest;
  }
  return programs;
}

}  // namespace circula::cli
