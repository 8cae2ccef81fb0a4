// Reads JSON by name. Ledger objects have generated types instead; see client/nodes/subjects.h.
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

// Fields of JSON answers, empty or 0 where they are missing or something else.
[[nodiscard]] std::string text_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] std::uint64_t number_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] std::int64_t signed_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] bool flag_at(const boost::json::object& object, std::string_view key);
[[nodiscard]] const boost::json::object& object_at(const boost::json::object& object, std::string_view key);
// An item of a list.
[[nodiscard]] const boost::json::object& object_in(const boost::json::value& item);
[[nodiscard]] const boost::json::array& array_at(const boost::json::object& object, std::string_view key);

}  // namespace circula::cli
