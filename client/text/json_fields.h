// Reads JSON by name. A node's responses have generated types instead; see client/nodes/json_view.h.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "client/result.h"

namespace circula::cli {

[[nodiscard]] Error malformed_field(std::string_view key);
// E_UNAVAILABLE unless the field is an integer.
[[nodiscard]] Result<std::int64_t> amount_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] Result<std::uint64_t> count_at(const boost::json::object& object, std::string_view key);

// These give an empty value or 0 for one that is missing or of another type.
[[nodiscard]] std::string scalar_text(const boost::json::value& value);
[[nodiscard]] std::uint64_t scalar_number(const boost::json::value& value);
[[nodiscard]] std::int64_t scalar_signed(const boost::json::value& value);
[[nodiscard]] const boost::json::value& value_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] std::string text_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] std::uint64_t number_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] std::int64_t signed_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] bool flag_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] const boost::json::object& object_at(const boost::json::object& object, std::string_view key);
// An item of a list.
[[nodiscard]] const boost::json::object& object_in(const boost::json::value& item);
[[nodiscard]] const boost::json::array& array_at(const boost::json::object& object, std::string_view key);

}  // namespace circula::cli
