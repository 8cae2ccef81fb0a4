#include "node/openapi/tags.h"

#include <algorithm>
#include <boost/json/value.hpp>
#include <vector>

namespace circula::node::openapi {
namespace {

struct Tag {
  std::string_view name;
  std::string_view description;
  std::vector<std::string_view> resources;  // first path segments, after any /v1
};

const std::vector<Tag>& tag_table() {
  static const std::vector<Tag> table{
      {"Sessions", "Sign in with a record key", {"session", "whoami"}},
      {"Records", "Submit records, and read their outcomes and receipts", {"records", "dryrun", "imports"}},
      {"Subjects",
       "Read the current state",
       {"subjects", "state", "related", "titles", "tasks", "duties", "exports", "catalogue", "restrictions",
        "entitlements", "readers"}},
      {"History", "Read the effects on a subject", {"history", "lines", "movements", "timelines"}},
      {"Proofs", "Fetch proofs for offline verification", {"proofs", "receipts", "policy", "voters"}},
      {"Changes", "Follow the ledger", {"changes", "events"}},
      {"Market", "Read market statistics", {"market", "coverage", "unused"}},
      {"Reports", "Compile regulatory, tax and accounting reports", {"reports"}},
      {"Search", "Find subjects", {"search", "browse"}},
      {"Log",
       "Read blocks, entries and checkpoints",
       {"blocks", "chain", "entries", "checkpoint", "tile", "genesis"}},
      {"Node",
       "Inspect and operate a node",
       {"status", "clock", "nodes", "rules", "peers", "rejections", "evidence", "errors", "livez", "readyz",
        "metrics", "openapi.json"}},
  };
  return table;
}

std::string_view resource_of(std::string_view path) {
  constexpr std::string_view kVersion = "/v1/";
  path.remove_prefix(path.starts_with(kVersion) ? kVersion.size() : 1);
  return path.substr(0, path.find('/'));
}

}  // namespace

boost::json::array tag_definitions() {
  boost::json::array definitions;
  for (const Tag& tag : tag_table())
    definitions.push_back(boost::json::object{{"name", tag.name}, {"description", tag.description}});
  return definitions;
}

boost::json::array tags_of(std::string_view path) {
  boost::json::array names;
  for (const Tag& tag : tag_table()) {
    if (std::ranges::find(tag.resources, resource_of(path)) != tag.resources.end())
      names.emplace_back(tag.name);
  }
  return names;
}

}  // namespace circula::node::openapi
