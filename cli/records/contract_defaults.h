// The standard terms of a sale, from definitions/contract_defaults.json, which the web UI also reads.
#pragma once

#include <boost/json.hpp>

#include "client/text/web_files.h"

namespace circula::cli {

// `pointer` is a JSON pointer, such as "/modes/api".
template <class Value = std::uint32_t>
[[nodiscard]] Value contract_default(std::string_view pointer) {
  static const boost::json::value defaults = boost::json::parse(web_file("contract_defaults.json").value());
  return boost::json::value_to<Value>(defaults.at_pointer(pointer));
}

}  // namespace circula::cli
