// States the classes that DCAT-AP's range shapes require of a dataset's values. A SHACL validator neither fetches
// the authority tables nor infers subclasses.
#pragma once

#include <boost/json/array.hpp>

namespace circula::node::api {

// One node for each distinct value, for the catalogue's `@included`. The properties themselves stay plain strings.
[[nodiscard]] boost::json::array dcat_typed_values(const boost::json::array& datasets);

}  // namespace circula::node::api
