#include "node/api/dcat_ranges.h"

#include <boost/json.hpp>
#include <set>

namespace circula::node::api {

boost::json::array dcat_typed_values(const boost::json::array& datasets) {
  static constexpr std::pair<std::string_view, std::string_view> kClassByPointer[] = {
      {"/accessRights", "dct:RightsStatement"},
      {"/accrualPeriodicity", "dct:Frequency"},
      {"/landingPage", "foaf:Document"},
      {"/ledger_page", "foaf:Document"},
      {"/distribution/0/odrl:hasPolicy/@id", "odrl:Policy"},
  };
  std::set<std::pair<std::string_view, std::string_view>> seen;
  boost::json::array nodes;
  for (const boost::json::value& dataset : datasets) {
    for (const auto& [pointer, type] : kClassByPointer) {
      boost::system::error_code absent;
      const boost::json::value* iri = dataset.find_pointer(pointer, absent);
      if (iri != nullptr && iri->is_string() && seen.emplace(iri->get_string(), type).second)
        nodes.push_back(boost::json::object{{"@id", *iri}, {"@type", type}});
    }
  }
  return nodes;
}

}  // namespace circula::node::api
