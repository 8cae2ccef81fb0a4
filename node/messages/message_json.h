// Messages in responses: the English text in `detail`, and its identifier and arguments in `message`.
#pragma once

#include <boost/json/object.hpp>
#include <string_view>

#include "ledger/format/outcome_json.h"

namespace circula::node {

using ledger::message_json;

// Sets `detail` and `message`.
void put_detail(boost::json::object& object, const UserMessage& detail);

// Reads an untrusted response. The result has the text of `text_field`, without control characters: a message that
// is missing, malformed or says something else is ignored.
[[nodiscard]] UserMessage detail_at(const boost::json::object& object, std::string_view text_field = "detail",
                                    std::string_view message_field = "message");

}  // namespace circula::node
